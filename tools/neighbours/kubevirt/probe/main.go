// A static program for the guests and clients of the tests with KubeVirt.
//
//	probe serve            echoes at TCP port 22, and runs one line of shell for each connection to port 7002
//	probe MODE HOST:PORT   exchanges bytes until its input ends, and prints JSON: the longest pause in seconds, the total seconds
//	                       in which a first SYN got no answer, and the number of refused connections.
//	                       MODE is "open" for one connection, or "new" for a connection each time.
//
// Under the name container-disk it replaces KubeVirt's C program: it holds a socket open, by which virt-handler finds the container.
package main

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"sync/atomic"
	"syscall"
	"time"
)

const step = 200 * time.Millisecond

// Linux repeats a SYN after this time.
const synTimeout = time.Second

var missed, refused atomic.Int64

func main() {
	switch {
	case filepath.Base(os.Args[0]) == "container-disk":
		holdSocket()
	case os.Args[1] == "serve":
		go accept(must(net.Listen("tcp", ":7002")), runLine)
		accept(must(net.Listen("tcp", ":22")), func(c net.Conn) { io.Copy(c, c) })
	default:
		measure(os.Args[1], os.Args[2])
	}
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func accept(listener net.Listener, handle func(net.Conn)) {
	for {
		connection := must(listener.Accept())
		go func() { defer connection.Close(); handle(connection) }()
	}
}

func holdSocket() {
	if len(os.Args) < 3 {
		return
	}
	path := os.Args[2] + ".sock"
	os.MkdirAll(filepath.Dir(path), 0o777)
	go accept(must(net.Listen("unix", path)), func(net.Conn) {})
	end := make(chan os.Signal, 1)
	signal.Notify(end, syscall.SIGTERM)
	for _, err := os.Stat(path); err == nil && len(end) == 0; _, err = os.Stat(path) {
		time.Sleep(time.Second)
	}
}

func runLine(connection net.Conn) {
	line, _ := bufio.NewReader(connection).ReadString('\n')
	output, _ := exec.Command("/bin/sh", "-c", line).CombinedOutput()
	connection.Write(output)
}

func exchange(connection net.Conn) (int, error) {
	connection.SetDeadline(time.Now().Add(time.Minute))
	connection.Write([]byte{1})
	return connection.Read(make([]byte, 1))
}

// Reports each answer. New connections do not wait for each other, so that a lost SYN does not lengthen the pause.
func ask(mode, address string, answers chan<- time.Time) {
	if mode == "open" {
		connection := must(net.Dial("tcp", address))
		for range time.Tick(step) {
			must(exchange(connection))
			answers <- time.Now()
		}
	}
	for range time.Tick(step) {
		go func() {
			started := time.Now()
			connection, err := net.DialTimeout("tcp", address, 3*time.Second)
			if err != nil || time.Since(started) >= synTimeout {
				missed.Add(1)
			}
			if errors.Is(err, syscall.ECONNREFUSED) {
				refused.Add(1)
			}
			if err != nil {
				return
			}
			defer connection.Close()
			if _, err := exchange(connection); err == nil {
				answers <- time.Now()
			}
		}()
	}
}

// Ends with the first answer after the end of its input.
func measure(mode, address string) {
	answers, ended := make(chan time.Time), make(chan bool, 1)
	go ask(mode, address, answers)
	go func() { io.ReadAll(os.Stdin); ended <- true }()
	last, longest := <-answers, time.Duration(0)
	for len(ended) == 0 {
		now := <-answers
		last, longest = now, max(longest, now.Sub(last))
	}
	lost := float64(missed.Load()) * step.Seconds()
	fmt.Printf(`{"pause": %.1f, "lost": %.1f, "refused": %d}`+"\n", longest.Seconds(), lost, refused.Load())
}
