package main

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"testing"
	"testing/fstest"
	"time"
)

func TestPack(t *testing.T) {
	files := fstest.MapFS{
		"plugin":    {Data: []byte("program"), Mode: 0o700, ModTime: time.Now()},
		"chart/b":   {Data: []byte("second"), Mode: 0o666},
		"chart/a/a": {Data: []byte("first"), Mode: 0o600},
		"unnamed":   {},
	}
	var packed bytes.Buffer
	if err := pack(&packed, files, "plugin", "chart"); err != nil {
		t.Fatal(err)
	}
	plain, err := gzip.NewReader(&packed)
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for archive := tar.NewReader(plain); ; {
		header, nextErr := archive.Next()
		if errors.Is(nextErr, io.EOF) {
			break
		}
		content, readErr := io.ReadAll(archive)
		if err = errors.Join(nextErr, readErr); err != nil {
			t.Fatal(err)
		}
		got = append(got, fmt.Sprintf("%s %o %d %s", header.Name, header.Mode, header.ModTime.Unix(), content))
	}
	if want := []string{"plugin 755 0 program", "chart/a/a 644 0 first", "chart/b 644 0 second"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	if err = pack(io.Discard, files, "missing"); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("a missing file gives %v", err)
	}
}
