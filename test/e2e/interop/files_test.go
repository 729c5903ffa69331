//go:build e2e

package interop

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"mime/multipart"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/sets"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/figures"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/node"
)

// Each spec depends on the state left by the previous one.
var _ = Describe("restic", Label("files"), Ordered, ContinueOnFailure, func() {
	const (
		namespace  = "gitea"
		repository = "/api/v1/repos/root/notes"
		volume     = "    storage: 10Gi\n"
	)
	var (
		gitea                  *example
		bucket, password, text = strings.ToLower(rand.Text()), rand.Text(), rand.Text()
		// attachment is the URL path of an uploaded file, and pushed holds the Git objects pushed to the repository.
		attachment string
		pushed     sets.Set[string]
	)
	setPassword := func(ctx context.Context, value string) {
		cluster.Apply(ctx, namespace, "{apiVersion: v1, kind: Secret, metadata: {name: restic}, stringData: {password: "+value+"}}")
	}
	// backUp creates a Job from the backup CronJob, calls meanwhile, and waits until the status reports one more volume
	// snapshot.
	backUp := func(ctx context.Context, name string, meanwhile func()) {
		GinkgoHelper()
		before := gitea.get(ctx).Status.Volume.Snapshots
		cluster.Kubectl(ctx, "create job", name, "--from=cronjob/gitea.backup -n", namespace)
		meanwhile()
		Eventually(ctx, gitea.get).Should(HaveField("Status.Volume.Snapshots", before+1))
	}
	expectAll := func(ctx context.Context) {
		GinkgoHelper()
		Expect(gitea.page(ctx, attachment)).To(Equal(strings.Repeat(text, 1000)), "on the volume, by a name in the database")
		Expect(gitea.page(ctx, repository+"/issues/2")).To(ContainSubstring(text), "in the database")
		Expect(gitea.page(ctx, repository+"/hooks/1")).To(ContainSubstring(text), "encrypted with the generated key")
		Expect(gitea.clone(ctx)).To(Equal(pushed))
	}

	BeforeAll(func(ctx SpecContext) {
		cluster.InstallBackups(ctx)
		gitea = applyExample(ctx, namespace, "gitea", giteaWithTools(), valkeyImage(), resticImage())
		gitea.await(ctx, "VolumeBackupReady", "NoBackupStore")
		cluster.Apply(ctx, namespace, cluster.Read(testdata+"store.yaml", "BUCKET", bucket))
		setPassword(ctx, password)
		gitea.await(ctx, "Ready", "Ready")
	})

	It("takes the first snapshot by itself", func(ctx SpecContext) {
		gitea.await(ctx, "VolumeBackupReady", "Ready")
		archive := awaitBackup(ctx, gitea.application)
		status := gitea.get(ctx).Status.Volume
		Expect(status).To(And(HaveField("Snapshots", int32(1)), HaveField("FirstRecoverabilityPoint", Not(BeNil()))))
		gitea.await(ctx, "KeyBackupReady", "Ready")
		Expect(listArchives(ctx, bucket)).To(ConsistOf(archive, status.Repository, HavePrefix("restic_gitea.gitea-keys-")))
	})

	It("backs up commits, an upload and issues, during a rollout", func(ctx SpecContext) {
		gitea.user, gitea.password = "root", rand.Text()
		Expect(cluster.Exec(ctx, namespace, "deployment/gitea", "gitea", "admin", "user", "create", "--admin",
			"--username=root", "--email=root@example.com", "--password="+gitea.password)).To(ContainSubstring("created"))
		Expect(gitea.page(ctx, "/api/v1/user")).To(ContainSubstring(`"is_admin":true`))
		gitea.post(ctx, "/api/v1/user/repos", `{"name":"notes"}`)
		pushed = gitea.push(ctx)
		gitea.post(ctx, repository+"/issues", `{"title":"with a file"}`)
		gitea.post(ctx, repository+"/issues", fmt.Sprintf(`{"title":%q}`, text))
		gitea.post(ctx, repository+"/hooks", fmt.Sprintf(
			`{"type":"gitea","active":false,"config":{"url":%q,"content_type":"json"},"authorization_header":%q}`, gitea.origin, text))
		attachment = gitea.upload(ctx, repository+"/issues/1/assets", strings.Repeat(text, 1000))
		backUp(ctx, "during-a-rollout", func() {
			gitea.replacePods(ctx, func() { gitea.patch(ctx, `{"workload":{"podAnnotations":{"release":"2"}}}`) })
		})
		expectAll(ctx)
	})

	It("restores a deleted namespace from the manifest, the bucket and restic's password alone", func(ctx SpecContext) {
		files := gitea.storedFiles(ctx)
		awaitArchived(ctx, gitea.application, switchWAL(ctx, gitea.application))
		cluster.DeleteNamespace(ctx, namespace)

		folders := listArchives(ctx, bucket)
		slices.Sort(folders)
		Expect(folders).To(HaveExactElements(HavePrefix("gitea.gitea-db-"), HavePrefix("restic_gitea.gitea-data-"),
			HavePrefix("restic_gitea.gitea-keys-")))
		cluster.Kubectl(ctx, "create namespace", namespace)
		cluster.Apply(ctx, namespace, cluster.Read(testdata+"store.yaml", "BUCKET", bucket))
		setPassword(ctx, password)
		restoreKeys(ctx, namespace, bucket+"/"+folders[2], password)
		begin := time.Now()
		gitea.apply(ctx, volume, volume+"    restore: {repository: "+folders[1]+"}\n",
			"database: {", "database: {restore: {archive: "+folders[0]+"}, ")
		gitea.await(ctx, "VolumeReady", "Ready")
		gitea.await(ctx, "Ready", "Ready")
		gitea.page(ctx, repository)
		Expect(figures.Value("interop", "restore-gitea-seconds", int(time.Since(begin).Seconds()), "s")).To(Succeed())
		lost := files.Difference(gitea.storedFiles(ctx))
		cluster.Progressf("      %d of %d files are lost or changed", lost.Len(), files.Len())
		Expect(figures.Value("interop", "restore-files-lost", lost.Len(), "")).To(Succeed())
		Expect(lost).To(BeEmpty())
		expectAll(ctx)
		gitea.await(ctx, "VolumeBackupReady", "Ready")
		Expect(gitea.get(ctx).Status.Volume.Repository).NotTo(Equal(folders[1]))
	})

	It("reports a wrong password, keeps serving, and catches up", func(ctx SpecContext) {
		setPassword(ctx, "wrong")
		gitea.patch(ctx, `{"volume":{"backup":{"schedule":"* * * * *"}}}`)
		Eventually(ctx, func() string { return gitea.await(ctx, "VolumeBackupReady", "BackupFailed").Message }).
			Should(ContainSubstring("the password in Secret restic"))
		gitea.patch(ctx, `{"volume":{"backup":null}}`)
		gitea.await(ctx, "Ready", "Ready")
		expectAll(ctx)
		setPassword(ctx, password)
		cluster.Kubectl(ctx, "delete job gitea.backup-now --ignore-not-found -n", namespace)
		gitea.await(ctx, "VolumeBackupReady", "Ready")
	})

	It("names the block that brings a lost claim back, and starts no pod before that", func(ctx SpecContext) {
		files, last := gitea.storedFiles(ctx), gitea.get(ctx).Status.Volume.Repository
		cluster.Kubectl(ctx, "delete pvc gitea-data --wait=false -n", namespace)
		cluster.Kubectl(ctx, "delete pods --now -l platform.steward.sh/application=gitea -n", namespace)
		Expect(gitea.await(ctx, "VolumeReady", "DataLost").Message).To(ContainSubstring("spec.volume.restore: {repository: " + last + "}"))

		gitea.patch(ctx, `{"volume":{"restore":{"repository":"gitea-misspelled"}}}`)
		Expect(gitea.await(ctx, "VolumeReady", "RestoreFailed").Message).To(ContainSubstring("repository does not exist"))
		Expect(gitea.pods(ctx, "gitea")).To(BeEmpty())
		gitea.patch(ctx, `{"volume":{"restore":{"repository":"`+last+`"}}}`)
		gitea.await(ctx, "Ready", "Ready")
		Expect(gitea.storedFiles(ctx)).To(Equal(files))
		expectAll(ctx)
	})
})

// restoreKeys runs the disaster recovery guide's command as a member of the team.
func restoreKeys(ctx context.Context, namespace, repository, password string) {
	GinkgoHelper()
	cluster.Kubectl(ctx, "create rolebinding team --clusterrole=edit --user=alice -n", namespace)
	address := cluster.Kubectl(ctx, "get service s3 -o jsonpath={.spec.clusterIP} -n s3")
	command := cluster.CodeBlock("services/disaster-recovery.md", "From Git and the bucket", "dump latest",
		"restic --no-lock", cluster.Program("restic")+" --no-lock", "-n payments", "-n "+namespace,
		"https://s3.example.com/backups/restic_payments.shop-keys-20261203t091200-5b1e07", "http://"+address+":8333/"+repository)
	alice := newLaptop(ctx, namespace)
	alice.env = append(alice.env, "RESTIC_PASSWORD="+password, "AWS_ACCESS_KEY_ID=test", "AWS_SECRET_ACCESS_KEY=only-for-this-test")
	for range 2 {
		Expect(alice.succeed(ctx, command)).To(ContainSubstring("secret/gitea.secret-key serverside-applied"))
	}
}

func busybox() string {
	GinkgoHelper()
	path, err := exec.LookPath("busybox")
	Expect(err).NotTo(HaveOccurred(), "apt-get install busybox")
	return path
}

// resticImage builds a substitute for the official restic image from conda-forge's restic and Debian's BusyBox.
func resticImage() node.Image {
	links := map[string]string{}
	for _, tool := range strings.Fields("sh awk base64 cat chmod find grep ls mkdir mv sync timeout tr") {
		links["/bin/"+tool] = "busybox"
	}
	return node.Image{
		Name:  site.DefaultResticImage,
		Files: map[string]string{"/bin/busybox": busybox(), "/usr/bin/restic": cluster.Program("restic")},
		Links: links,
		Env:   []string{"PATH=/usr/bin:/bin"},
	}
}

func giteaWithTools() node.Image {
	image := giteaImage("1.25.5-rootless")
	image.Files["/bin/busybox"] = busybox()
	return image
}

// storedFiles returns the hash, mode and owner of each file in Gitea's repositories and attachments. It skips Gitea's
// queues, indexes and settings, because they change at every start.
func (e *example) storedFiles(ctx context.Context) sets.Set[string] {
	GinkgoHelper()
	const script = `cd /var/lib/gitea; busybox find . -type f \( -path '*/notes.git/*' -o -path '*/attachments/*' \) |
		while read -r file; do echo "$(busybox stat -c '%a %u:%g' "$file") $(busybox sha256sum "$file")"; done`
	output, err := cluster.Exec(ctx, e.namespace, "deployment/gitea", "busybox", "sh", "-c", script)
	Expect(err).NotTo(HaveOccurred())
	Expect(output).To(And(ContainSubstring("/objects/"), ContainSubstring("/attachments/")))
	return sets.New(strings.Split(strings.TrimSpace(output), "\n")...)
}

// git runs Git in dir. ORIGIN in args is replaced with the URL of the "notes" repository.
func (e *example) git(ctx context.Context, dir, args string) string {
	GinkgoHelper()
	origin := url.URL{Scheme: "http", User: url.UserPassword(e.user, e.password), Path: "/root/notes.git"}
	origin.Host = strings.TrimSpace(cluster.Kubectl(ctx, "get service gitea -o jsonpath={.spec.clusterIP} -n", e.namespace)) + ":3000"
	words := "-C " + dir + " -c http.proxy= -c user.name=root -c user.email=root@example.com " + strings.ReplaceAll(args, "ORIGIN", origin.String())
	cmd := exec.CommandContext(ctx, "git", strings.Fields(words)...)
	cmd.Env = append(os.Environ(), "GIT_CONFIG_GLOBAL=/dev/null")
	output, err := cluster.Run(cmd)
	Expect(err).NotTo(HaveOccurred())
	return output
}

// push pushes commits with random files, and returns the Git objects that they contain.
func (e *example) push(ctx context.Context) sets.Set[string] {
	GinkgoHelper()
	dir := GinkgoT().TempDir()
	e.git(ctx, dir, "init --initial-branch=main")
	for commit := range 3 {
		for file := range 20 {
			Expect(os.WriteFile(filepath.Join(dir, fmt.Sprint(commit, "-", file)), []byte(rand.Text()), 0o600)).To(Succeed())
		}
		e.git(ctx, dir, "add .")
		e.git(ctx, dir, "commit -m more")
	}
	e.git(ctx, dir, "push ORIGIN main")
	return sets.New(strings.Split(e.git(ctx, dir, "rev-list --objects main"), "\n")...)
}

// clone clones the repository, verifies the clone with git fsck, and returns its Git objects.
func (e *example) clone(ctx context.Context) sets.Set[string] {
	GinkgoHelper()
	dir := GinkgoT().TempDir()
	e.git(ctx, dir, "clone --branch=main ORIGIN .")
	e.git(ctx, dir, "fsck --strict")
	return sets.New(strings.Split(e.git(ctx, dir, "rev-list --objects main"), "\n")...)
}

// upload uploads an attachment to Gitea and returns the URL path to download it from.
func (e *example) upload(ctx context.Context, path, content string) string {
	GinkgoHelper()
	body := &bytes.Buffer{}
	form := multipart.NewWriter(body)
	file, err := form.CreateFormFile("attachment", "note.txt")
	Expect(err).NotTo(HaveOccurred())
	Expect(file.Write([]byte(content))).Error().NotTo(HaveOccurred())
	Expect(form.Close()).To(Succeed())
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, e.origin+path, body)
	Expect(err).NotTo(HaveOccurred())
	request.Header.Set("Content-Type", form.FormDataContentType())
	request.SetBasicAuth(e.user, e.password)
	response, err := e.browser.Do(request)
	Expect(err).NotTo(HaveOccurred())
	defer func() { Expect(response.Body.Close()).To(Succeed()) }()
	Expect(response.StatusCode).To(Equal(http.StatusCreated))
	var created struct{ UUID string }
	Expect(json.NewDecoder(response.Body).Decode(&created)).To(Succeed())
	return "/attachments/" + created.UUID
}
