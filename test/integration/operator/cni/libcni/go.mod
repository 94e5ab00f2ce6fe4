module subnetes.io/test/libcni

go 1.24

require github.com/containernetworking/cni v1.2.3
