package repair

import (
	"os"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestGuideShowsTheOutput(t *testing.T) {
	in := newShop(t)
	guide, err := os.ReadFile("../../../../docs/services/restore.md")
	in.Expect(err).NotTo(HaveOccurred())
	in.damage("DELETE FROM customers WHERE id <= 100")
	in.serve(shopWrites)
	request := Request{Table: "customers", Where: "id <= 100"}
	for _, output := range []string{in.compare("").Text(), in.run(request).Text(request, "shop")} {
		in.Expect(strings.Contains(string(guide), output)).To(BeTrue(), "the guide lacks:\n%s", output)
	}
}
