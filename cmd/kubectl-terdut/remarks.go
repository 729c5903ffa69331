package main

import (
	"fmt"

	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// warn writes each text to standard error as a warning.
func (p *plugin) warn(warnings ...string) {
	for _, text := range warnings {
		p.remark("warning: " + text)
	}
}

// note writes a note about the named object to standard error.
func (p *plugin) note(object, text string) {
	p.remark(fmt.Sprintf("note: %s: %s", object, text))
}

// recordSevere records the warnings about an object that are more severe than a hint. They make the command fail with
// --strict=all.
func (p *plugin) recordSevere(object string, warnings ...warning.Warning) {
	for _, w := range warnings {
		if w.Severity > warning.SeverityHint {
			p.severe = append(p.severe, object+": "+w.Text)
		}
	}
}

func (p *plugin) remark(line string) {
	if p.holdsRemarks {
		p.remarks = append(p.remarks, line)
		return
	}
	p.complain("%s", line)
}

// holdRemarks starts to buffer warnings and notes, so that long output does not scroll them off the terminal. It
// returns a function that prints the buffered messages and stops buffering.
func (p *plugin) holdRemarks() (release func()) {
	p.holdsRemarks = true
	return func() {
		p.holdsRemarks = false
		for _, line := range p.remarks {
			p.remark(line)
		}
		p.remarks = nil
	}
}
