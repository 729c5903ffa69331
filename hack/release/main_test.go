package main

import (
	"os"
	"strings"
	"testing"
)

func TestTrialImageIsNeverPushed(t *testing.T) {
	err := runTrial(reproducibleCompiler, "v1", t.TempDir(), "registry.invalid/team", nil)
	if err == nil || !strings.Contains(err.Error(), "never pushed") {
		t.Errorf("got %v", err)
	}
}

func TestSampleRunsTheTrialImage(t *testing.T) {
	sample, err := os.ReadFile("../../config/samples/local/on-call.yaml")
	if err != nil {
		t.Fatal(err)
	}
	if want := "{repository: " + strings.Replace(trialImage, ":", ", tag: ", 1) + ","; !strings.Contains(string(sample), want) {
		t.Errorf("the sample lacks %s", want)
	}
}
