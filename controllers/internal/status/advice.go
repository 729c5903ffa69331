package status

// CheckServer ends the message of an answer that no terdut-server should give. The command reads the server's key, which a
// tenant cannot.
const CheckServer = "The platform team can list what differs with kubectl terdut check-server -n NAMESPACE SERVER"
