package servercheck

import "slices"

// Mismatch lists the properties in which a server response differs from openapi/terdut.yaml. Each entry has the form
// Schema.property.
type Mismatch struct {
	// Unknown lists the properties that are in the response but not in the schema.
	Unknown []string
	// Missing lists the properties that the schema requires but the response does not contain.
	Missing []string
}

// Inspect compares the properties in the body of a successful response with the operation's schema in
// openapi/terdut.yaml.
func Inspect(operationID string, body []byte) (Mismatch, error) {
	operations, err := loadOperations()
	if err != nil {
		return Mismatch{}, err
	}
	value, _ := parse(body)
	var m Mismatch
	m.add(response{schema: operations[operationID].success, value: value})
	return m, nil
}

func (m *Mismatch) add(r response) {
	for _, item := range r.items() {
		m.add(item)
	}
	if len(r.schema.properties()) == 0 {
		return
	}
	present := r.names()
	for _, name := range present {
		m.add(r.property(name))
	}
	for _, name := range r.unknown() {
		m.Unknown = append(m.Unknown, r.property(name).element)
	}
	for _, name := range r.schema.Required {
		if !slices.Contains(present, name) {
			m.Missing = append(m.Missing, r.property(name).element)
		}
	}
}
