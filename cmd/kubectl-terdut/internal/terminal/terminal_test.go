package terminal

import (
	"strings"
	"testing"
)

func writeMessages(o *Output) {
	o.Progress("pulling %s", "the\nimage")
	o.Progress("pulling the image")
	o.Progress("starting")
	o.Say("%s", o.Paint(Green, "ready"))
	o.Clear()
}

func TestPipeGetsPlainLines(t *testing.T) {
	var got strings.Builder
	writeMessages(New(&got))
	if want := "pulling the image\nstarting\nready\n"; got.String() != want {
		t.Errorf("got %q, want %q", &got, want)
	}
}

func TestTerminalGetsOneLineThatFits(t *testing.T) {
	var got strings.Builder
	writeMessages(&Output{w: &got, width: func() int { return 14 }, colour: true})
	want := strings.Join([]string{"", "- pulling the", `\ pulling the`, "| starting", "\x1b[32mready\x1b[0m\n"}, eraseLine)
	if got.String() != want {
		t.Errorf("got %q, want %q", &got, want)
	}
}

func TestControlCharactersAreSpelledOut(t *testing.T) {
	const text = "é\t\x1b[2J\r\u009b\x1b[31m\n"
	for colour, want := range map[bool]string{
		false: "é\t" + `\u001b[2J\u000d\u009b\u001b[31m` + "\n",
		true:  "é\t" + `\u001b[2J\u000d\u009b` + "\x1b[31m\n",
	} {
		if got := (&Output{colour: colour}).Printable(text); got != want {
			t.Errorf("colour %t: got %q, want %q", colour, got, want)
		}
	}
}
