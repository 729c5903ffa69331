package drill

func Status(decision *Decision) (string, error) {
	message, problem := decision.Condition()
	if problem != nil {
		return "", problem
	}
	return message, nil
}
