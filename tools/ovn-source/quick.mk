# For OVN_BUILD=quick, make reads this before the sources' Makefiles. It replaces the flags of compile.sh, including the hardening.
# The demo spends its time in ovs-vswitchd and ovn-controller. The other programs and the generated code get no optimisation at all.
override CFLAGS = -pipe -w $(if $(filter northd/% ovsdb/% utilities/% %-idl.lo,$@),-O0,-Og)
