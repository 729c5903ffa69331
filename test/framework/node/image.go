package node

import (
	"archive/tar"
	"bytes"
	"context"
	"crypto/sha256"
	"debug/elf"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
)

// Image describes a container image that is assembled from files on the local machine. The shared libraries that those
// files need and a /tmp directory are added automatically. All files in the image are executable.
type Image struct {
	// Name is the full image reference, including the registry and the tag.
	Name string
	// Files maps a path in the image to the local file or directory that is copied there.
	Files map[string]string
	// Paths lists local files and directories that are copied to the same path in the image.
	Paths []string
	// Exclude omits the local files whose path contains one of these strings.
	Exclude []string
	// Contents maps the path of an additional file in the image to that file's content.
	Contents map[string]string
	// Links maps the path of a symbolic link in the image to the link's target.
	Links                map[string]string
	Entrypoint, Cmd, Env []string
	// User is the user and group that the container runs as, such as 65532:65532. It defaults to root.
	User string
}

// LoadImage builds an image and imports it into all nodes. It does nothing if the image has already been loaded and its
// files have not changed. The image is not in any registry, so pods that use it must not try to pull it.
func LoadImage(ctx context.Context, image Image) error {
	files, version, err := image.list()
	if err != nil {
		return fmt.Errorf("list the files of image %s: %w", image.Name, err)
	}
	record := fmt.Sprintf("/run/image-%x", sha256.Sum256([]byte(image.Name)))
	if loaded, readErr := os.ReadFile(record); readErr == nil && bytes.Equal(loaded, version) {
		return nil
	}
	archive := record + ".tar"
	if err = errors.Join(addLibraries(ctx, files), image.write(archive, files)); err != nil {
		return fmt.Errorf("write image %s: %w", image.Name, err)
	}
	if err = errors.Join(LoadArchive(ctx, archive), os.Remove(archive)); err != nil {
		return err
	}
	return os.WriteFile(record, version, 0o600)
}

// LoadArchive imports the images in a tar archive into all nodes. The archive must contain an OCI image layout or the
// output of docker save.
func LoadArchive(ctx context.Context, archive string) error {
	archive, err := filepath.Abs(archive)
	if err != nil {
		return err
	}
	for _, h := range hosts() {
		err = errors.Join(err, h.importImages(ctx, archive))
	}
	return err
}

func (h host) importImages(ctx context.Context, archive string) error {
	_, err := h.ctr(ctx, "images", "import", "--local", "--platform=linux/"+runtime.GOARCH, archive)
	return err
}

// copyImages copies all images from the first node to a newly added node.
func (h host) copyImages(ctx context.Context) error {
	list, err := first.ctr(ctx, "images", "list", "--quiet")
	if err != nil {
		return err
	}
	// containerd lists each image a second time under its ID. Skip those entries.
	names := slices.DeleteFunc(strings.Fields(list), func(name string) bool { return strings.HasPrefix(name, "sha256:") })
	archive := "/run/images-" + h.name() + ".tar"
	export := []string{"images", "export", "--local", "--platform=linux/" + runtime.GOARCH, archive}
	if _, err = first.ctr(ctx, append(export, names...)...); err != nil {
		return err
	}
	return errors.Join(h.importImages(ctx, archive), os.Remove(archive))
}

// Pin makes a loaded image available on all nodes under a reference with its digest instead of its tag, and returns
// that reference.
func Pin(ctx context.Context, name string) (string, error) {
	table, err := first.ctr(ctx, "images", "list", "name=="+name)
	if err != nil {
		return "", err
	}
	digest := regexp.MustCompile(`sha256:[0-9a-f]{64}`).FindString(table)
	if digest == "" {
		return "", fmt.Errorf("pin image %s: load it first", name)
	}
	pinned := name[:strings.LastIndex(name, ":")] + "@" + digest
	for _, h := range hosts() {
		if _, err = h.ctr(ctx, "images", "tag", "--local", "--force", name, pinned); err != nil {
			return "", err
		}
	}
	return pinned, nil
}

// list returns a map from each path in the image to the regular local file that is copied there. It also returns a hash
// that changes when the image's description changes or one of the files is modified.
func (image Image) list() (files map[string]string, version []byte, err error) {
	roots, files := map[string]string{}, map[string]string{}
	maps.Copy(roots, image.Files)
	for _, path := range image.Paths {
		roots[path] = path
	}
	modified := map[string]int64{}
	for target, root := range roots {
		err = errors.Join(err, filepath.WalkDir(root, func(path string, _ fs.DirEntry, walkErr error) error {
			excluded := slices.ContainsFunc(image.Exclude, func(part string) bool { return strings.Contains(path, part) })
			if info, statErr := os.Stat(path); statErr == nil && info.Mode().IsRegular() && !excluded {
				files[filepath.Join(target, strings.TrimPrefix(path, root))] = path
				modified[path] = info.ModTime().UnixNano()
			}
			return walkErr
		}))
	}
	hash := sha256.Sum256(fmt.Append(nil, image, modified))
	return files, hash[:], err
}

var library = regexp.MustCompile(`(/\S+) \(0x`)

// addLibraries adds the dynamic loader and the shared libraries that the given files need to the files map.
func addLibraries(ctx context.Context, files map[string]string) error {
	var linked []string
	for _, path := range slices.Collect(maps.Values(files)) {
		loader, libraries := dependencies(path)
		if loader != "" {
			files[loader] = loader
		}
		if len(libraries) > 0 {
			linked = append(linked, path)
		}
	}
	if len(linked) == 0 {
		return nil
	}
	output, err := exec.CommandContext(ctx, "ldd", linked...).Output()
	if err != nil {
		return fmt.Errorf("find shared libraries with ldd: %w", err)
	}
	for _, found := range library.FindAllStringSubmatch(string(output), -1) {
		files[filepath.Clean(found[1])] = found[1]
	}
	return nil
}

// dependencies returns the dynamic loader and the shared libraries that an ELF file requires. A program can require a
// loader without requiring any library.
func dependencies(path string) (loader string, libraries []string) {
	file, err := elf.Open(path)
	if err != nil {
		return "", nil
	}
	// The file was only read, so a close error does not matter.
	defer func() { _ = file.Close() }()
	if section := file.Section(".interp"); section != nil {
		// A read error can be ignored, because a damaged file fails later when it is executed.
		name, _ := section.Data()
		loader, _, _ = strings.Cut(string(name), "\x00")
	}
	libraries, _ = file.ImportedLibraries()
	return loader, libraries
}

// write writes the image to a tar archive in the format of docker save, with all files in a single layer.
func (image Image) write(path string, files map[string]string) error {
	var layer bytes.Buffer
	w := tar.NewWriter(&layer)
	err := w.WriteHeader(&tar.Header{Typeflag: tar.TypeDir, Name: "tmp", Mode: 0o1777})
	for _, name := range slices.Sorted(maps.Keys(files)) {
		err = errors.Join(err, copyFile(w, name, files[name]))
	}
	for name, text := range image.Contents {
		err = errors.Join(err, write(w, tar.Header{Name: name}, []byte(text)))
	}
	for link, target := range image.Links {
		err = errors.Join(err, write(w, tar.Header{Typeflag: tar.TypeSymlink, Name: link, Linkname: target}, nil))
	}
	err = errors.Join(err, w.Close())
	config, configErr := json.Marshal(map[string]any{
		"architecture": runtime.GOARCH, "os": "linux",
		"config": map[string]any{"Entrypoint": image.Entrypoint, "Cmd": image.Cmd, "Env": image.Env, "User": image.User},
		"rootfs": map[string]any{"type": "layers", "diff_ids": []string{fmt.Sprintf("sha256:%x", sha256.Sum256(layer.Bytes()))}},
	})
	manifest, manifestErr := json.Marshal([]map[string]any{{
		"Config": "config.json", "RepoTags": []string{image.Name}, "Layers": []string{"layer.tar"},
	}})
	archive, createErr := os.Create(path)
	if createErr != nil {
		return createErr
	}
	w = tar.NewWriter(archive)
	return errors.Join(err, configErr, manifestErr,
		write(w, tar.Header{Name: "config.json"}, config),
		write(w, tar.Header{Name: "layer.tar"}, layer.Bytes()),
		write(w, tar.Header{Name: "manifest.json"}, manifest),
		w.Close(), archive.Close())
}

// copyFile adds a local file to a tar archive. It preserves the modification time, because Python would otherwise treat
// its cached bytecode as outdated and recompile its modules on every start.
func copyFile(w *tar.Writer, name, source string) error {
	info, err := os.Stat(source)
	if err != nil {
		return err
	}
	content, err := os.ReadFile(source)
	return errors.Join(err, write(w, tar.Header{Name: name, ModTime: info.ModTime()}, content))
}

func write(w *tar.Writer, header tar.Header, content []byte) error {
	header.Name, header.Mode, header.Size = strings.TrimPrefix(header.Name, "/"), 0o755, int64(len(content))
	err := w.WriteHeader(&header)
	_, writeErr := w.Write(content)
	return errors.Join(err, writeErr)
}
