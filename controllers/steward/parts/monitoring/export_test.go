package monitoring

var (
	ProbedURL      = probedURL
	RenderRetained = renderRetained
)
