// Starts cert-manager's webhook server with cert-manager's own flags. The project's main packages are not published as Go modules.
package main

import (
	"log"

	"github.com/cert-manager/cert-manager/internal/webhook"
	"github.com/cert-manager/cert-manager/pkg/webhook/options"
	"github.com/spf13/pflag"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
)

func main() {
	if err := serve(); err != nil {
		log.Fatal(err)
	}
}

func serve() error {
	configuration, err := options.NewWebhookConfiguration()
	if err != nil {
		return err
	}
	options.AddConfigFlags(pflag.CommandLine, configuration)
	pflag.Parse()
	logger := klog.Background()
	ctrl.SetLogger(logger)
	server, err := webhook.NewCertManagerWebhookServer(logger, *configuration)
	if err != nil {
		return err
	}
	return server.Run(klog.NewContext(ctrl.SetupSignalHandler(), logger))
}
