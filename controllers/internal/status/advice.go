package status

// CheckServer is appended to error messages about a response that a correct terdut-server would never send. It refers
// to the platform team because the suggested command needs the server's API key, which tenants cannot read.
const CheckServer = "The platform team can list how the server differs from the expected API with kubectl terdut " +
	"check-server -n NAMESPACE SERVER"
