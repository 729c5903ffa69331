package process

var PodTemplate = podTemplate
