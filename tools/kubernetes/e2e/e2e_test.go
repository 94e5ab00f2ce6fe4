// Upstream's end-to-end tests with only the packages that hold specs of sig-network. The other groups take long to compile and need
// further modules. The cache does not notice a change of this file: delete e2e.test there.
package e2e

import (
	"flag"
	"fmt"
	"os"
	"testing"

	// The runner recognises a suite by this import.
	_ "github.com/onsi/ginkgo/v2"
	"k8s.io/component-base/version"
	upstream "k8s.io/kubernetes/test/e2e"
	_ "k8s.io/kubernetes/test/e2e/common/network"
	"k8s.io/kubernetes/test/e2e/framework"
	"k8s.io/kubernetes/test/e2e/framework/config"
	"k8s.io/kubernetes/test/e2e/framework/testfiles"
	_ "k8s.io/kubernetes/test/e2e/network"
	manifests "k8s.io/kubernetes/test/e2e/testing-manifests"
	_ "k8s.io/kubernetes/test/utils/format"
)

var printVersion = flag.Bool("version", false, "print the version of Kubernetes and exit")

func TestMain(m *testing.M) {
	config.CopyFlags(config.Flags, flag.CommandLine)
	framework.RegisterCommonFlags(flag.CommandLine)
	framework.RegisterClusterFlags(flag.CommandLine)
	flag.Parse()
	if *printVersion {
		fmt.Println(version.Get())
		return
	}
	testfiles.AddFileSource(manifests.GetE2ETestingManifestsFS())
	framework.AfterReadingAllFlags(&framework.TestContext)
	os.Exit(m.Run())
}

func TestE2E(t *testing.T) { upstream.RunE2ETests(t) }
