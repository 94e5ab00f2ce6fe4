// What the demo's pods run in the place of Kubernetes' agnhost, which takes minutes to compile. It has the two commands that examples and
// manual use: "pause", and "netexec" with /hostname, /clientip and /healthz.
package main

import (
	"flag"
	"fmt"
	"log"
	"net/http"
	"os"
	"os/signal"
	"syscall"
)

func main() {
	command := ""
	if len(os.Args) > 1 {
		command = os.Args[1]
	}
	switch command {
	case "netexec":
		flags := flag.NewFlagSet(command, flag.ExitOnError)
		port := flags.Int("http-port", 8080, "the port for HTTP")
		flags.Parse(os.Args[2:])
		go serve(*port)
	case "pause":
	default:
		log.Fatalf("the demo's stand-in for agnhost has the commands netexec and pause, not %q", command)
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
