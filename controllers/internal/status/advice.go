package status

// CheckServer is appended to error messages about a response that a correct terdut-server would never send. It refers
// to the platform team because the suggested command needs the server's API key, which tenants cannot read. Keep it
// short, because an Application quotes only the first 300 characters of its TerdutAlertSource's message.
const CheckServer = "The platform team can list API mismatches with kubectl terdut check-server -n NAMESPACE SERVER"
