// Command pack writes a reproducible tar.gz archive of files and directories to standard output. The tar command is not
// a portable alternative, because only GNU tar has the options that a reproducible archive requires.
//
//	pack DIRECTORY NAME...
package main

import (
	"archive/tar"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
)

func main() {
	if len(os.Args) < 3 {
		fmt.Fprintln(os.Stderr, "usage: pack DIRECTORY NAME...")
		os.Exit(2)
	}
	if err := pack(os.Stdout, os.DirFS(os.Args[1]), os.Args[2:]...); err != nil {
		fmt.Fprintln(os.Stderr, "pack:", err)
		os.Exit(1)
	}
}

// pack writes a tar.gz archive of the named files and directories. The files in each directory are added in lexical
// order.
func pack(out io.Writer, files fs.FS, names ...string) error {
	compressed := gzip.NewWriter(out)
	archive := tar.NewWriter(compressed)
	for _, name := range names {
		err := fs.WalkDir(files, name, func(path string, entry fs.DirEntry, walkErr error) error {
			if walkErr != nil || entry.IsDir() {
				return walkErr
			}
			return add(archive, files, path)
		})
		if err != nil {
			return err
		}
	}
	return errors.Join(archive.Close(), compressed.Close())
}

// add writes a file to the archive without its owner and modification time. The file's mode is normalized to 0755 if it
// is executable, and to 0644 otherwise.
func add(archive *tar.Writer, files fs.FS, path string) error {
	info, err := fs.Stat(files, path)
	if err != nil {
		return err
	}
	content, err := fs.ReadFile(files, path)
	if err != nil {
		return err
	}
	header := &tar.Header{Name: path, Size: int64(len(content)), Mode: 0o644}
	if info.Mode()&0o111 != 0 {
		header.Mode = 0o755
	}
	if err = archive.WriteHeader(header); err != nil {
		return err
	}
	_, err = archive.Write(content)
	return err
}
