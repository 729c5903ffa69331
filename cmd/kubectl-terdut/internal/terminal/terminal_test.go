package terminal

import (
	"strings"
	"testing"
)

func play(o *Output) {
	o.Progress("pulling %s", "the\nimage")
	o.Progress("pulling the image")
	o.Progress("starting")
	o.Say("%s", o.Paint(Green, "ready"))
	o.Clear()
}

func TestPipeGetsPlainLines(t *testing.T) {
	var got strings.Builder
	play(New(&got))
	if want := "pulling the image\nstarting\nready\n"; got.String() != want {
		t.Errorf("got %q, want %q", &got, want)
	}
}

func TestTerminalGetsOneLineThatFits(t *testing.T) {
	var got strings.Builder
	play(&Output{w: &got, width: func() int { return 14 }, colour: true})
	want := strings.Join([]string{"", "- pulling the", `\ pulling the`, "| starting", "\x1b[32mready\x1b[0m\n"}, eraseLine)
	if got.String() != want {
		t.Errorf("got %q, want %q", &got, want)
	}
}
