//go:build e2e

package queue_test

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	amqp "github.com/rabbitmq/amqp091-go"
	corev1 "k8s.io/api/core/v1"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/queue"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/process"
)

// kubectl is a shell function that mocks kubectl. It runs exec commands against the local RabbitMQ instance named after
// the pod, and reads each key of the Secret from a file.
const kubectl = `
kubectl() (
  shift 2 # the namespace
  case "$1 $2 $3" in
  "get secret shop-queue-default-user") key=${5#*.data.}; base64 < "${key%?}" ;;
  "patch secret shop-queue-default-user") printf %s "$5" > patch.json ;;
  exec*)
    if [ "$2" = -i ]; then shift; else exec < /dev/null; fi
    export RABBITMQ_NODENAME="$2@localhost"
    while [ "$1" != -- ]; do shift; done
    shift
    "$@" ;;
  *) exit 1 ;;
  esac
)
`

const guide = "services/cache-and-queue.md"

// TestRecipes runs the code blocks of the manual on one queue, which begins with a single instance.
func TestRecipes(t *testing.T) {
	f := newFixture(t, "queue: {}")
	c := &cluster{Fixture: f, host: newHost(f), dir: t.TempDir()}
	c.setSecret("default_user_first", "first-password")
	first := c.addInstance()
	c.send(0, "before")

	c.changePassword()
	c.repairSecret()

	c.addInstance()
	c.addInstance()
	c.Expect(c.voters()).To(Equal(1), "RabbitMQ adds no member by itself")
	grow := c.recipe(guide, "A highly available queue")
	c.Expect(grow).To(ContainSubstring(regexp.MustCompile(`run (.+) in each pod`).FindStringSubmatch(queue.GrowAdvice)[1]))
	c.shell(grow)
	c.Eventually(c.voters, time.Minute, time.Second).Should(Equal(3))

	first.Stop(0)
	c.send(1, "after")
	channel := c.channel(1)
	for _, body := range []string{"before", "after"} {
		message, _, err := channel.Get(jobs, true)
		c.Expect(err).NotTo(HaveOccurred())
		c.Expect(string(message.Body)).To(Equal(body))
	}
}

// cluster is a local RabbitMQ cluster that simulates the queue of the "shop" Application and its credentials Secret.
type cluster struct {
	*stewardtest.Fixture
	host           host
	dir            string
	addresses      []string
	user, password string
}

func (c *cluster) changePassword() {
	oldPassword := c.password
	open := c.channel(0)
	c.shell(c.recipe(guide, "Change a password"))
	patch, err := os.ReadFile(filepath.Join(c.dir, "patch.json"))
	c.Expect(err).NotTo(HaveOccurred())
	var secret corev1.Secret
	c.Expect(json.Unmarshal(patch, &secret)).To(Succeed())
	c.setSecret(c.user, secret.StringData["password"])

	c.Expect(secret.StringData).To(HaveKeyWithValue("default_user.conf", c.defaultUser()))
	c.Expect(c.dial(0, c.user, oldPassword)).Error().To(MatchError(amqp.ErrCredentials))
	c.Expect(c.dial(0, c.user, c.password)).Error().NotTo(HaveOccurred())
	c.Expect(open.Qos(1, 0, false)).To(Succeed(), "open connections stay")
}

func (c *cluster) repairSecret() {
	oldUser, oldPassword := c.user, c.password
	c.setSecret("default_user_second", "-second_password") // the RabbitMQ operator's passwords can begin with a dash
	c.Expect(c.dial(0, c.user, c.password)).Error().To(MatchError(amqp.ErrCredentials))

	c.shell(c.recipe(guide, "The Secret of a queue was deleted"))
	c.Expect(c.dial(0, c.user, c.password)).Error().NotTo(HaveOccurred())
	c.Expect(c.dial(0, oldUser, oldPassword)).Error().To(MatchError(amqp.ErrCredentials))
}

func (c *cluster) setSecret(user, password string) {
	c.user = user
	c.password = password
	write(c.Fixture, c.dir, "username", user)
	write(c.Fixture, c.dir, "password", password)
}

// defaultUser returns the RabbitMQ settings that make a new instance create the user from the Secret.
func (c *cluster) defaultUser() string {
	return fmt.Sprintf("default_user = %s\ndefault_pass = %s\n", c.user, c.password)
}

// addInstance starts an instance that joins the earlier instances.
func (c *cluster) addInstance() *process.Process {
	address := process.FreeAddress(loopback)
	c.addresses = append(c.addresses, address)
	settings := []string{c.defaultUser(), "cluster_formation.peer_discovery_backend = classic_config"}
	var name string
	for i := range c.addresses {
		name = fmt.Sprintf("shop-queue-server-%d@localhost", i)
		settings = append(settings, fmt.Sprintf("cluster_formation.classic_config.nodes.%d = %s", i+1, name))
	}
	return c.host.startNode(name, address, "", settings)
}

// recipe returns the first block of commands under a heading of a page.
func (c *cluster) recipe(page, heading string) string {
	text, err := os.ReadFile(filepath.Join("../../../../docs", page))
	c.Expect(err).NotTo(HaveOccurred())
	block := regexp.MustCompile("(?s)# " + heading + "\n.*?```sh\n(.*?)```").FindSubmatch(text)
	c.Expect(block).NotTo(BeEmpty(), "%s has no commands under %q", page, heading)
	return string(block[1])
}

func (c *cluster) shell(script string) string {
	cmd := exec.CommandContext(c.T.Context(), "sh", "-ec", kubectl+script)
	cmd.Dir = c.dir
	cmd.Env = c.host.env
	output, err := cmd.CombinedOutput()
	c.T.Logf("%s\n%s", script, output)
	c.Expect(err).NotTo(HaveOccurred())
	return string(output)
}

// voters returns the number of voting members of the quorum queue. A member votes once it has replicated the messages.
func (c *cluster) voters() int {
	return strings.Count(c.shell("rabbitmq-queues -n shop-queue-server-0@localhost quorum_status "+jobs), " voter ")
}

func (c *cluster) dial(instance int, user, password string) (*amqp.Connection, error) {
	connection, err := amqp.Dial(fmt.Sprintf("amqp://%s:%s@%s", user, password, c.addresses[instance]))
	if err != nil {
		return nil, err
	}
	c.T.Cleanup(func() { _ = connection.Close() }) // the instance may already have stopped
	return connection, nil
}

func (c *cluster) channel(instance int) *amqp.Channel {
	connection, err := c.dial(instance, c.user, c.password)
	c.Expect(err).NotTo(HaveOccurred())
	channel, err := connection.Channel()
	c.Expect(err).NotTo(HaveOccurred())
	return channel
}

// send declares the quorum queue, publishes a message, and waits for its confirmation.
func (c *cluster) send(instance int, body string) {
	channel := c.channel(instance)
	c.Expect(channel.QueueDeclare(jobs, true, false, false, false, amqp.Table{"x-queue-type": "quorum"})).Error().NotTo(HaveOccurred())
	c.Expect(channel.Confirm(false)).To(Succeed())
	confirmations := channel.NotifyPublish(make(chan amqp.Confirmation, 1))
	c.Expect(channel.PublishWithContext(c.T.Context(), "", jobs, false, false, amqp.Publishing{Body: []byte(body)})).To(Succeed())
	c.Eventually(confirmations, time.Minute).Should(Receive(HaveField("Ack", true)))
}
