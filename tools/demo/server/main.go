// What the pods of the demo and of "make test" run in the place of Kubernetes' agnhost, which takes minutes to compile. It has the commands
// that examples, manual and those tests use: "pause", "netexec" with /hostname, /clientip and /healthz, and "grpc-health-checking".
package main

import (
	"flag"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"os/signal"
	"sync/atomic"
	"syscall"
)

func main() {
	command := ""
	if len(os.Args) > 1 {
		command = os.Args[1]
	}
	flags := flag.NewFlagSet(command, flag.ExitOnError)
	httpPort := flags.Int("http-port", 8080, "the port for HTTP")
	switch command {
	case "netexec":
		flags.Parse(os.Args[2:])
		go serve(*httpPort)
	case "grpc-health-checking":
		port := flags.Int("port", 5000, "the port for gRPC")
		flags.Parse(os.Args[2:])
		go serveHealth(*port, *httpPort)
	case "pause":
	default:
		log.Fatalf("this stand-in for agnhost has the commands netexec, grpc-health-checking and pause, not %q", command)
	}
	stop := make(chan os.Signal, 1)
	signal.Notify(stop, syscall.SIGTERM, syscall.SIGINT)
	<-stop
}

func serve(port int) {
	name, err := os.Hostname()
	if err != nil {
		log.Fatal(err)
	}
	answer := func(writer http.ResponseWriter, request *http.Request) {
		switch request.URL.Path {
		case "/healthz":
			return
		case "/", "/hostname":
			fmt.Fprint(writer, name)
		case "/clientip":
			fmt.Fprint(writer, request.RemoteAddr)
		default:
			http.NotFound(writer, request)
		}
		log.Printf("%s %q from %s", request.Method, request.URL.Path, request.RemoteAddr)
	}
	log.Printf("serving HTTP on port %d", port)
	log.Fatal(http.ListenAndServe(fmt.Sprintf(":%d", port), http.HandlerFunc(answer)))
}

// Values of grpc.health.v1.HealthCheckResponse.ServingStatus.
const (
	serving    = 1
	notServing = 2
)

// serveHealth answers a kubelet's gRPC probe. /make-not-serving and /make-serving at the HTTP port change the answer.
func serveHealth(port, httpPort int) {
	var status atomic.Int32
	status.Store(serving)
	control := http.NewServeMux()
	control.HandleFunc("/make-serving", func(http.ResponseWriter, *http.Request) { status.Store(serving) })
	control.HandleFunc("/make-not-serving", func(http.ResponseWriter, *http.Request) { status.Store(notServing) })
	go func() { log.Fatal(http.ListenAndServe(fmt.Sprintf(":%d", httpPort), control)) }()

	service := http.NewServeMux()
	service.HandleFunc("POST /grpc.health.v1.Health/Check", func(writer http.ResponseWriter, request *http.Request) {
		io.Copy(io.Discard, request.Body)
		writer.Header().Set("Content-Type", "application/grpc")
		writer.Header().Set("Trailer", "Grpc-Status")
		// An uncompressed message of two bytes, whose field 1 is the status.
		writer.Write([]byte{0, 0, 0, 0, 2, 1 << 3, byte(status.Load())})
		writer.Header().Set("Grpc-Status", "0")
	})
	server := http.Server{Addr: fmt.Sprintf(":%d", port), Handler: service, Protocols: new(http.Protocols)}
	server.Protocols.SetUnencryptedHTTP2(true)
	log.Fatal(server.ListenAndServe())
}
