package main

import "fmt"

// warn writes each text to the standard error.
func (p *plugin) warn(warnings ...string) {
	for _, text := range warnings {
		p.remark("warning: " + text)
	}
}

// note writes a hint about an object to the standard error. It does not fail --strict.
func (p *plugin) note(object, text string) {
	p.remark(fmt.Sprintf("note: %s: %s", object, text))
}

func (p *plugin) remark(line string) {
	if p.holdsRemarks {
		p.remarks = append(p.remarks, line)
		return
	}
	p.complain("%s", line)
}

// holdRemarks keeps warnings and notes back, so that a long output does not scroll them off the terminal. It returns the
// function that writes them.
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
