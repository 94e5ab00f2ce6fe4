// Generated from crds/schemas by `make generate`: do not edit.
import type { RuleTree } from '../rules.ts';
import type { KindName } from './kinds.ts';

const tree1: RuleTree = {
  rules: [
    {
      rule: 'isCIDR(self)',
      message: 'is not a network: write an address and a prefix length, for example 10.1.0.0/24 or fd00:10:1::/64',
      messageExpression:
        'self.matches(r\'[\\s,;]\') ? "has a blank, a comma or a semicolon: write one network without blanks, for example 10.1.0.0/24; in a list, write each network as an entry of its own" : isIP(self) ? "has no prefix length: write a network, for example 10.1.0.0/24; a single address is 10.1.0.5/32 or fd00:10:1::5/128" : !self.contains(\':\') && self.matches(\'(^|[./-])0[0-9]\') ? "has a number with a leading zero: write it without, for example 10.1.0.0/24 instead of 010.1.0.0/24" : self.matches(\'/[0-9]+[.]\') ? "has a netmask: write the prefix length instead, for example /24 instead of /255.255.255.0" : "is not a network: write an address and a prefix length, for example 10.1.0.0/24 or fd00:10:1::/64"',
    },
    {
      rule: '!isCIDR(self) || cidr(self) == cidr(self).masked()',
      message: 'has host bits set: write the network itself, for example 10.1.0.0/24 instead of 10.1.0.5/24',
    },
    {
      rule: '!isCIDR(self) || string(cidr(self)) == self',
      message:
        'is not in canonical form: write it in lower case and as short as possible, for example fd00:10:1::/64 instead of FD00:0010:1:0::/64',
    },
    {
      rule: '!isCIDR(self) || (cidr(self).ip().family() == 4 ? cidr(self).prefixLength() >= 8 && cidr(self).prefixLength() <= 30 : cidr(self).prefixLength() >= 32 && cidr(self).prefixLength() <= 126)',
      message: 'has a prefix length that no Subnet can use: write /8 to /30 for IPv4, /32 to /126 for IPv6',
    },
    {
      rule: '!isCIDR(self) || cidr(self).ip().isGlobalUnicast()',
      message:
        'is a loopback, link-local, multicast or unspecified range: write a unicast range, for example 10.1.0.0/24 or fd00:10:1::/64',
    },
  ],
};
const tree2: RuleTree = {
  rules: [
    {
      rule: 'self.size() < 2 || !self.all(c, isCIDR(c)) || cidr(self[0]).ip().family() != cidr(self[1]).ip().family()',
      message: 'holds two ranges of one family: write at most one IPv4 and one IPv6 range',
    },
  ],
  items: tree1,
};
const tree3: RuleTree = {
  rules: [
    {
      rule: "self.matches('^ovn[0-9]{1,3}$')",
      message: "is not a name for a node's interface: write ovn and a number, for example ovn0",
    },
  ],
};
const tree4: RuleTree = { nullHint: true, fields: { cidrs: tree2, interface: tree3 } };
const tree5: RuleTree = {
  rules: [
    {
      rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')",
      message: 'is not a name: write lower-case letters, digits and dashes, for example backup-1',
      messageExpression:
        "self.lowerAscii().matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$') ? 'has capital letters, which names do not have: write ' + self.lowerAscii() : \"is not a name: write lower-case letters, digits and dashes, for example backup-1\"",
    },
  ],
};
const tree6: RuleTree = {
  rules: [
    {
      rule: 'isCIDR(self)',
      message: 'is not a network: write an address and a prefix length, for example 10.1.0.0/24 or fd00:10:1::/64',
      messageExpression:
        'self.matches(r\'[\\s,;]\') ? "has a blank, a comma or a semicolon: write one network without blanks, for example 10.1.0.0/24; in a list, write each network as an entry of its own" : isIP(self) ? "has no prefix length: write a network, for example 10.1.0.0/24; a single address is 10.1.0.5/32 or fd00:10:1::5/128" : !self.contains(\':\') && self.matches(\'(^|[./-])0[0-9]\') ? "has a number with a leading zero: write it without, for example 10.1.0.0/24 instead of 010.1.0.0/24" : self.matches(\'/[0-9]+[.]\') ? "has a netmask: write the prefix length instead, for example /24 instead of /255.255.255.0" : "is not a network: write an address and a prefix length, for example 10.1.0.0/24 or fd00:10:1::/64"',
    },
    {
      rule: '!isCIDR(self) || cidr(self) == cidr(self).masked()',
      message: 'has host bits set: write the network itself, for example 10.1.0.0/24 instead of 10.1.0.5/24',
    },
    {
      rule: '!isCIDR(self) || string(cidr(self)) == self',
      message:
        'is not in canonical form: write it in lower case and as short as possible, for example fd00:10:1::/64 instead of FD00:0010:1:0::/64',
    },
  ],
};
const tree7: RuleTree = {
  rules: [
    {
      rule: 'isIP(self)',
      message: 'is not an IP address: write one address, for example 10.1.0.10 or fd00:10:1::10',
      messageExpression:
        'self.matches(r\'[\\s,;]\') ? "has a blank, a comma or a semicolon: write one address without blanks, for example 10.1.0.10; in a list, write each address as an entry of its own" : self.contains(\'/\') ? "has a prefix length: write the address alone, for example 10.1.0.10 instead of 10.1.0.10/24" : !self.contains(\':\') && self.matches(\'(^|[./-])0[0-9]\') ? "has a number with a leading zero: write it without, for example 10.1.0.5 instead of 10.1.0.05" : self.contains(\'%\') ? "has a zone: write the address alone, for example fe80::1 instead of fe80::1%eth0" : "is not an IP address: write one address, for example 10.1.0.10 or fd00:10:1::10"',
    },
    {
      rule: '!isIP(self) || ip.isCanonical(self)',
      message:
        'is not in canonical form: write it in lower case and as short as possible, for example fd00:10:1::10 instead of FD00:10:1:0::0010',
    },
    {
      rule: '!isIP(self) || ip(self).isGlobalUnicast() || ip(self).isLinkLocalUnicast()',
      message:
        'is a loopback, multicast, broadcast or unspecified address: write an address that packets can be sent to, for example 10.1.0.10 or fe80::1',
    },
  ],
};
const tree8: RuleTree = { items: tree7 };
const tree9: RuleTree = {
  rules: [
    {
      rule: 'has(self.destination) != has(self.source)',
      message: 'write exactly one of destination (packets to a range) and source (packets from a range)',
    },
    {
      rule: 'has(self.nextHops) != (has(self.blackhole) && self.blackhole)',
      message: 'write exactly one of nextHops (where the packets go) and blackhole: true (drop them)',
    },
    {
      rule: '!has(self.nextHops) || !has(self.destination) || !isCIDR(self.destination) || self.nextHops.all(h, !isIP(h) || ip(h).family() == cidr(self.destination).ip().family())',
      message:
        "nextHops are not of the destination's family: write IPv4 next hops for an IPv4 range, IPv6 next hops for an IPv6 range",
    },
    {
      rule: '!has(self.nextHops) || !has(self.source) || !isCIDR(self.source) || self.nextHops.all(h, !isIP(h) || ip(h).family() == cidr(self.source).ip().family())',
      message:
        "nextHops are not of the source's family: write IPv4 next hops for an IPv4 range, IPv6 next hops for an IPv6 range",
    },
    {
      rule: '!(has(self.forwarding) && self.forwarding) || (has(self.destination) && has(self.nextHops))',
      fieldPath: '.forwarding',
      message: 'needs a destination and nextHops: write both, or remove forwarding',
    },
  ],
  fields: { name: tree5, destination: tree6, source: tree6, nextHops: tree8 },
};
const tree10: RuleTree = {
  rules: [
    {
      rule: 'self.all(a, !has(a.destination) || self.exists_one(b, has(b.destination) && b.destination == a.destination))',
      message: 'holds two routes with the same destination: write one route with all its nextHops',
    },
    {
      rule: 'self.all(a, !has(a.source) || self.exists_one(b, has(b.source) && b.source == a.source))',
      message: 'holds two routes with the same source: write one route with all its nextHops',
    },
    {
      rule: 'self.all(a, self.exists_one(b, b.name == a.name))',
      message: 'holds two entries with the same name: give each its own',
    },
  ],
  items: tree9,
};
const tree11: RuleTree = { items: tree6 };
const tree12: RuleTree = {
  rules: [
    {
      rule: '!has(self.endPort) || has(self.port)',
      message: 'endPort needs port: write the first port of the range as port, the last as endPort',
    },
    {
      rule: '!has(self.endPort) || !has(self.port) || self.endPort >= self.port',
      message: 'endPort is smaller than port: write the first port of the range as port, the last as endPort',
    },
  ],
};
const tree13: RuleTree = { items: tree12 };
const tree14: RuleTree = {
  rules: [
    {
      rule: "self.action != 'Reroute' || has(self.nextHops)",
      message: 'action: Reroute needs nextHops: add nextHops, or write action: Allow or Drop',
    },
    {
      rule: "self.action == 'Reroute' || !has(self.nextHops)",
      message: 'nextHops need action: Reroute: write action: Reroute, or remove nextHops',
    },
    {
      rule: 'has(self.sources) || has(self.destinations) || has(self.ports)',
      message:
        'matches nothing: write at least one of sources, destinations and ports; for all packets write 0.0.0.0/0 or ::/0 as destinations',
    },
    {
      rule: '[(has(self.sources) ? self.sources : []) + (has(self.destinations) ? self.destinations : [])].all(l, l.all(c, !isCIDR(c) || !isCIDR(l[0]) || cidr(c).ip().family() == cidr(l[0]).ip().family()))',
      message: 'mixes IPv4 and IPv6: write one policy for each family',
    },
    {
      rule: '!has(self.nextHops) || self.nextHops.all(h, !isIP(h) || !isIP(self.nextHops[0]) || ip(h).family() == ip(self.nextHops[0]).family())',
      message: 'nextHops mix IPv4 and IPv6: write one policy for each family',
    },
    {
      rule: '!has(self.nextHops) || !isIP(self.nextHops[0]) || ((has(self.sources) ? self.sources : []) + (has(self.destinations) ? self.destinations : [])).all(c, !isCIDR(c) || cidr(c).ip().family() == ip(self.nextHops[0]).family())',
      message: 'nextHops are not of the family of sources and destinations: write one policy for each family',
    },
  ],
  fields: { name: tree5, sources: tree11, destinations: tree11, ports: tree13, nextHops: tree8 },
};
const tree15: RuleTree = {
  rules: [
    {
      rule: 'self.all(a, self.exists_one(b, b.priority == a.priority))',
      message: 'holds two policies of the same priority, whose order would be undefined: give each its own priority',
    },
    {
      rule: 'self.all(a, self.exists_one(b, b.name == a.name))',
      message: 'holds two entries with the same name: give each its own',
    },
  ],
  items: tree14,
};
const tree16: RuleTree = {
  rules: [
    {
      rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')",
      message: 'is not a name: write lower-case letters, digits and dashes, for example team-a',
      messageExpression:
        "self.contains('/') ? \"has a slash: write the name alone, without a kind or a namespace before it\" : self.lowerAscii().matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$') ? 'has capital letters, which names do not have: write ' + self.lowerAscii() : \"is not a name: write lower-case letters, digits and dashes, for example team-a\"",
    },
  ],
};
const tree17: RuleTree = { fields: { namespace: tree16, name: tree16 } };
const tree18: RuleTree = {
  rules: [
    {
      rule: 'self.all(a, self.exists_one(b, b.namespace == a.namespace && b.name == a.name))',
      message: 'holds two entries with the same namespace and name: give each its own',
    },
  ],
  items: tree17,
};
const tree19: RuleTree = {
  rules: [
    {
      rule: "self.matches('^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$')",
      message: 'is not a label value: write at most 63 letters, digits, dashes, dots and underscores, for example web',
    },
  ],
};
const tree20: RuleTree = {
  rules: [
    {
      rule: "self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))",
      message: 'has a key that no label can have: write NAME or PREFIX/NAME, for example app or app.kubernetes.io/name',
    },
  ],
  nullHint: true,
  values: tree19,
};
const tree21: RuleTree = {
  rules: [
    {
      rule: "self.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')",
      message: 'is not a label key: write NAME or PREFIX/NAME, for example app or app.kubernetes.io/name',
    },
  ],
};
const tree22: RuleTree = { items: tree19 };
const tree23: RuleTree = {
  rules: [
    {
      rule: "!(self.operator in ['In', 'NotIn']) || (has(self.values) && self.values.size() > 0)",
      message: 'has no values, which In and NotIn need: add values, or write Exists or DoesNotExist',
    },
    {
      rule: "self.operator in ['In', 'NotIn'] || !has(self.values) || self.values.size() == 0",
      message: 'has values, which Exists and DoesNotExist do not use: remove values, or write In or NotIn',
    },
  ],
  fields: { key: tree21, values: tree22 },
};
const tree24: RuleTree = { items: tree23 };
const tree25: RuleTree = { fields: { matchLabels: tree20, matchExpressions: tree24 } };
const tree26: RuleTree = { nullHint: true, fields: { matchLabels: tree20, matchExpressions: tree24 } };
const tree27: RuleTree = { fields: { namespaceSelector: tree25, podSelector: tree26, ports: tree13 } };
const tree28: RuleTree = { items: tree27 };
const tree29: RuleTree = { items: tree16 };
const tree30: RuleTree = { nullHint: true, fields: { clients: tree28, subnets: tree29 } };
const tree31: RuleTree = { fields: { namespace: tree16, serviceSelector: tree25 } };
const tree32: RuleTree = { items: tree31 };
const tree33: RuleTree = { fields: { namespace: tree16, name: tree16, namespaceSelector: tree25 } };
const tree34: RuleTree = {
  rules: [
    {
      rule: 'self.all(a, self.exists_one(b, b.namespace == a.namespace && b.name == a.name))',
      message: 'holds two entries with the same namespace and name: give each its own',
    },
  ],
  items: tree33,
};
const tree35: RuleTree = { fields: { namespace: tree16, serviceSelector: tree25, namespaceSelector: tree25 } };
const tree36: RuleTree = { items: tree35 };
const tree37: RuleTree = {
  fields: {
    nodeAttachment: tree4,
    staticRoutes: tree10,
    policyRoutes: tree15,
    clusterServices: tree18,
    servicesForNodes: tree18,
    platformAccess: tree30,
    exposedServices: tree18,
    exposedServiceSelectors: tree32,
    exposedNodeSelector: tree26,
    sharedServices: tree34,
    sharedServiceSelectors: tree36,
    allowedPrivateCidrs: tree11,
  },
};
const tree38: RuleTree = {
  rules: [
    {
      rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')",
      message: 'is not a name: write lower-case letters, digits and dashes, for example team-a',
      messageExpression:
        "self.contains('/') ? \"has a slash: write the name alone, without a kind or a namespace before it\" : self.lowerAscii().matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$') ? 'has capital letters, which names do not have: write ' + self.lowerAscii() : \"is not a name: write lower-case letters, digits and dashes, for example team-a\"",
    },
  ],
  changes: [{ rule: 'self == oldSelf', message: "can't be changed: create a new VpcPeering" }],
};
const tree39: RuleTree = {
  rules: [
    {
      rule: 'has(self.cluster) || self.vpc != self.peer',
      message: 'vpc and peer are the same: use two different Vpcs',
    },
    {
      rule: '!has(self.cluster) || has(self.peerCidrs)',
      fieldPath: '.peerCidrs',
      message: 'is needed with cluster: write the ranges of the Vpc in the other cluster, for example [10.2.0.0/16]',
    },
    {
      rule: "!has(self.cluster) || !has(self.peerCidrs) || self.peerCidrs.all(c, !c.endsWith('/0'))",
      fieldPath: '.peerCidrs',
      message: 'holds a default route: write the ranges of the Vpc in the other cluster, for example [10.2.0.0/16]',
    },
  ],
  changes: [
    {
      rule: 'has(self.cluster) == has(oldSelf.cluster)',
      fieldPath: '.cluster',
      message: "can't be added or removed: create a new VpcPeering",
    },
  ],
  fields: { vpc: tree38, peer: tree38, cluster: tree38, cidrs: tree11, peerCidrs: tree11 },
};
const tree40: RuleTree = {
  rules: [
    {
      rule: "self.matches('^https://[^/?#@ ]+(/[^?# ]*)?$')",
      message:
        'is not the URL of an API server with TLS: write https://HOST:PORT, for example https://west.example:6443',
    },
  ],
};
const tree41: RuleTree = {
  rules: [
    {
      rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')",
      message: 'is not a name: write lower-case letters, digits and dashes, for example web-0',
      messageExpression:
        "self.contains('/') ? \"has a slash: write the name alone, without a kind or a namespace before it\" : self.lowerAscii().matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$') ? 'has capital letters, which names do not have: write ' + self.lowerAscii() : \"is not a name: write lower-case letters, digits and dashes, for example web-0\"",
    },
  ],
};
const tree42: RuleTree = {
  rules: [{ rule: 'self.all(a, self.exists_one(b, b == a))', message: 'holds a node twice: write each once' }],
  items: tree41,
};
const tree43: RuleTree = { fields: { nodeSelector: tree26, preferredNodes: tree42 } };
const tree44: RuleTree = { fields: { server: tree40, secret: tree41, placement: tree43 } };
const tree45: RuleTree = {
  changes: [{ rule: 'self == oldSelf', message: "can't be changed: create another Subnet of the other type" }],
};
const tree46: RuleTree = {
  rules: [
    {
      rule: 'isIP(self)',
      message: 'is not an IP address: write one address, for example 10.1.0.10 or fd00:10:1::10',
      messageExpression:
        'self.matches(r\'[\\s,;]\') ? "has a blank, a comma or a semicolon: write one address without blanks, for example 10.1.0.10; in a list, write each address as an entry of its own" : self.contains(\'/\') ? "has a prefix length: write the address alone, for example 10.1.0.10 instead of 10.1.0.10/24" : !self.contains(\':\') && self.matches(\'(^|[./-])0[0-9]\') ? "has a number with a leading zero: write it without, for example 10.1.0.5 instead of 10.1.0.05" : self.contains(\'%\') ? "has a zone: write the address alone, for example fe80::1 instead of fe80::1%eth0" : "is not an IP address: write one address, for example 10.1.0.10 or fd00:10:1::10"',
    },
    {
      rule: '!isIP(self) || ip.isCanonical(self)',
      message:
        'is not in canonical form: write it in lower case and as short as possible, for example fd00:10:1::10 instead of FD00:10:1:0::0010',
    },
    {
      rule: '!isIP(self) || ip(self).isGlobalUnicast()',
      message:
        'is a loopback, link-local, multicast, broadcast or unspecified address: write a unicast address, for example 10.1.0.10 or fd00:10:1::10',
    },
  ],
};
const tree47: RuleTree = {
  rules: [
    {
      rule: 'self.size() < 2 || !self.all(g, isIP(g)) || ip(self[0]).family() != ip(self[1]).family()',
      message: 'holds two addresses of one family: write at most one IPv4 and one IPv6 address',
    },
  ],
  items: tree46,
};
const tree48: RuleTree = { nullHint: true, fields: { providerNetwork: tree16, routerAddresses: tree47 } };
const tree49: RuleTree = {
  rules: [
    {
      rule: 'self.size() < 2 || !self.all(c, isCIDR(c)) || cidr(self[0]).ip().family() != cidr(self[1]).ip().family()',
      message:
        'holds two ranges of one family: write at most one IPv4 and one IPv6 range, and create a second Subnet for more addresses',
    },
  ],
  items: tree1,
};
const tree50: RuleTree = {
  rules: [
    {
      rule: "self.all(g, !g.matches('^[a-z][a-z0-9-]*$'))",
      message: "takes the addresses of the Subnet's router: write the names of Gateways into egress.gateways",
    },
    {
      rule: 'self.size() < 2 || !self.all(g, isIP(g)) || ip(self[0]).family() != ip(self[1]).family()',
      message: 'holds two addresses of one family: write at most one IPv4 and one IPv6 gateway',
    },
  ],
  items: tree46,
};
const tree51: RuleTree = {
  rules: [
    {
      rule: "self.split('-').size() <= 2 && self.split('-').all(a, isIP(a))",
      message:
        'is not an address or a range: write one address or FIRST-LAST, for example 10.1.0.5 or 10.1.0.5-10.1.0.9',
      messageExpression:
        'self.matches(r\'[\\s,;]\') ? "has a blank, a comma or a semicolon: write 10.1.0.5-10.1.0.9 without blanks, and each range as a list entry of its own" : self.contains(\'/\') ? "is a network: write its first and last address instead, for example 10.1.0.0-10.1.0.15 instead of 10.1.0.0/28" : !self.contains(\':\') && self.matches(\'(^|[./-])0[0-9]\') ? "has a number with a leading zero: write it without, for example 10.1.0.5 instead of 10.1.0.05" : self.matches(\'^[0-9.]+-[0-9]+$\') ? "has a shortened last address: write it in full, for example 10.1.0.5-10.1.0.9 instead of 10.1.0.5-9" : "is not an address or a range: write one address or FIRST-LAST, for example 10.1.0.5 or 10.1.0.5-10.1.0.9"',
    },
    {
      rule: "!isIP(self.split('-')[0]) || !isIP(self.split('-')[self.split('-').size() - 1]) || (ip.isCanonical(self.split('-')[0]) && ip.isCanonical(self.split('-')[self.split('-').size() - 1]))",
      message:
        'is not in canonical form: write addresses in lower case and as short as possible, for example fd00:10:1::5-fd00:10:1::9',
    },
    {
      rule: "!(self.contains('.') && self.contains(':')) || !self.split('-').all(a, isIP(a))",
      message: 'mixes IPv4 and IPv6: write one range for each family',
    },
    {
      rule: "!self.matches('^[0-9]+[.][0-9]+[.][0-9]+[.][0-9]+-[0-9]+[.][0-9]+[.][0-9]+[.][0-9]+$') || [[self.split('-')[0].split('.'), self.split('-')[1].split('.')]].all(r, int(r[0][0]) * 16777216 + int(r[0][1]) * 65536 + int(r[0][2]) * 256 + int(r[0][3]) <= int(r[1][0]) * 16777216 + int(r[1][1]) * 65536 + int(r[1][2]) * 256 + int(r[1][3]))",
      message: 'ends before it begins: write the smaller address first, for example 10.1.0.5-10.1.0.9',
    },
    {
      rule: "!self.contains(':') || !self.contains('-') || self.substring(0, self.indexOf('-')).size() < self.substring(self.indexOf('-') + 1).size() || (self.substring(0, self.indexOf('-')).size() == self.substring(self.indexOf('-') + 1).size() && self.substring(0, self.indexOf('-')) <= self.substring(self.indexOf('-') + 1)) || self.substring(0, self.indexOf('-')).substring(0, self.substring(0, self.indexOf('-')).lastIndexOf(':') + 1) != self.substring(self.indexOf('-') + 1).substring(0, self.substring(self.indexOf('-') + 1).lastIndexOf(':') + 1)",
      message: 'ends before it begins: write the smaller address first, for example fd00:10:1::5-fd00:10:1::9',
    },
  ],
};
const tree52: RuleTree = { items: tree51 };
const tree53: RuleTree = {
  rules: [
    {
      rule: 'has(self.namespaceSelector) || has(self.podSelector)',
      message: 'selects no pods: add namespaceSelector, podSelector or both; to keep addresses unused, use excludes',
    },
  ],
  fields: { name: tree5, ranges: tree52, namespaceSelector: tree26, podSelector: tree26 },
};
const tree54: RuleTree = {
  rules: [
    {
      rule: 'self.all(a, self.exists_one(b, b.name == a.name))',
      message: 'contains two pools with the same name: give each pool its own name',
    },
  ],
  items: tree53,
};
const tree55: RuleTree = {
  rules: [
    {
      rule: "self.from != 'Selector' || has(self.selector)",
      message: 'from: Selector needs a selector: add selector, or write Served, All or None',
    },
    {
      rule: "self.from == 'Selector' || !has(self.selector)",
      message: 'selector needs from: Selector: write from: Selector, or remove selector',
    },
  ],
  fields: { selector: tree26 },
};
const tree56: RuleTree = { nullHint: true, fields: { namespaceSelector: tree25 } };
const tree57: RuleTree = { nullHint: true };
const tree58: RuleTree = {
  rules: [
    {
      rule: "self.matches('^([1-9][0-9]{3,11}|[1-9][0-9]{0,8}k|[1-9][0-9]{0,5}M|[1-9][0-9]{0,2}G)$')",
      message:
        'is not a number of bits from 1k to 999G: write a whole number with k, M or G, for example 500k, 20M or 1G',
      messageExpression:
        "self.matches('^[0-9.]+ ?[KMGkmg]i') ? \"counts in steps of 1024: write k, M or G without the i, for example 20M for 20 million bits\" : self.matches('^[0-9.]+ ?[KMGkmg]?B') ? \"counts bytes: write bits, for example 8M instead of 1MB\" : self.matches('^[0-9]+[.,][0-9]+ ?[kKMG]') ? \"has a fraction: write a whole number of the next smaller unit, for example 1500k instead of 1.5M\" : self.matches('^[1-9][0-9]{0,2} ?[kMG][A-Za-z/ ]*$') ? 'has more than a number and k, M or G: write ' + self.replace(' ', '').substring(0, self.replace(' ', '').indexOf(self.contains('G') ? 'G' : self.contains('M') ? 'M' : 'k') + 1) : \"is not a number of bits from 1k to 999G: write a whole number with k, M or G, for example 500k, 20M or 1G\"",
    },
  ],
};
const tree59: RuleTree = { nullHint: true, fields: { rate: tree58, burst: tree58 } };
const tree60: RuleTree = { fields: { ingress: tree59, egress: tree59 } };
const tree61: RuleTree = {
  rules: [
    {
      rule: 'self.size() < 2 || !self.all(a, isIP(a)) || ip(self[0]).family() != ip(self[1]).family()',
      message: 'holds two addresses of one family: write at most one IPv4 and one IPv6 address',
    },
  ],
  items: tree46,
};
const tree62: RuleTree = {
  rules: [
    {
      rule: "self.mode != 'Centralized' || has(self.gateways)",
      message: 'mode: Centralized needs gateways: add gateways with the names of Gateways, or write another mode',
    },
    {
      rule: "self.mode == 'Centralized' || !has(self.gateways)",
      message: 'gateways need mode: Centralized: write mode: Centralized, or remove gateways',
    },
    {
      rule: "!has(self.snatAddresses) || (self.mode == 'Centralized' && self.snat == 'Enabled')",
      message: 'snatAddresses belong to mode: Centralized with snat: Enabled: change those, or remove snatAddresses',
    },
    {
      rule: "!has(self.snatExceptions) || (self.mode != 'None' && self.snat == 'Enabled')",
      message:
        'snatExceptions belong to snat: Enabled and a mode in which packets leave: change those, or remove snatExceptions',
    },
  ],
  fields: { gateways: tree29, snatAddresses: tree61, snatExceptions: tree11 },
};
const tree63: RuleTree = {
  rules: [
    {
      rule: 'has(self.subnet) != has(self.cidr)',
      message: 'write exactly one of subnet (a Subnet of the same Vpc or of a peered Vpc) and cidr (a range)',
    },
  ],
  fields: { subnet: tree16, cidr: tree6, ports: tree13 },
};
const tree64: RuleTree = { items: tree63 };
const tree65: RuleTree = {
  rules: [
    {
      rule: "self.mode == 'Private' || !has(self.allowFrom) || self.allowFrom.size() == 0",
      message: 'allowFrom belongs to mode: Private only: write mode: Private, or remove allowFrom',
    },
  ],
  fields: { allowFrom: tree64 },
};
const tree66: RuleTree = {
  rules: [
    {
      rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')",
      message:
        'is not a domain name: write lower-case letters, digits, dashes and dots, for example team-a.example.org',
      messageExpression:
        "self.endsWith('.') ? \"ends with a dot: write the domain without it, for example cluster.local\" : self.lowerAscii().matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$') ? 'has capital letters, which names do not have: write ' + self.lowerAscii() : \"is not a domain name: write lower-case letters, digits, dashes and dots, for example team-a.example.org\"",
    },
  ],
};
const tree67: RuleTree = { items: tree66 };
const tree68: RuleTree = { fields: { dnsServers: tree8, searchDomains: tree67, ntpServers: tree8 } };
const tree69: RuleTree = {
  rules: [
    {
      rule: '!has(self.minIntervalSeconds) || (has(self.maxIntervalSeconds) ? self.minIntervalSeconds * 4 <= self.maxIntervalSeconds * 3 : self.minIntervalSeconds <= 450)',
      message:
        'minIntervalSeconds is more than three quarters of maxIntervalSeconds (600 when absent), which RFC 4861 forbids: lower the one or raise the other',
    },
  ],
};
const tree70: RuleTree = {
  rules: [
    {
      rule: "self.cidrs.size() > 0 || self.type == 'Unmanaged'",
      fieldPath: '.cidrs',
      message:
        'is required: write a range, for example [10.1.0.0/24], or write type: Unmanaged for a network whose addresses others choose',
    },
    {
      rule: "self.type != 'Unmanaged' || (self.cidrs.size() == 0 && !has(self.gateways) && !has(self.excludes) && !has(self.pools) && !has(self.virtualIPs) && self.dhcp.mode == 'Disabled')",
      message: 'an Unmanaged Subnet gives no addresses: remove cidrs, gateways, excludes, pools, virtualIPs and dhcp',
    },
    {
      rule: "self.type != 'Unmanaged' || (!has(self.vpc) && !has(self.evpn) && self.isolation.mode == 'Open' && self.egress.mode == 'Auto' && !(has(self.physical) && has(self.physical.routerAddresses)))",
      message:
        'an Unmanaged Subnet is in no Vpc and has no router: remove vpc, isolation, egress, evpn and physical.routerAddresses',
    },
    {
      rule: "self.type != 'Unmanaged' || (!(has(self.default) && self.default) && !has(self.namespaceSelector) && self.allowedNamespaces.from != 'Served')",
      message:
        'an Unmanaged Subnet is only for NetworkAttachments, because eth0 needs an address: write allowedNamespaces with from: Selector, All or None, and neither default nor namespaceSelector',
    },
    {
      rule: "has(self.vpc) || self.type != 'Overlay'",
      message: 'has no vpc: add vpc with the name of the Vpc that this Subnet belongs to',
    },
    {
      rule: "has(self.physical) || self.type != 'External'",
      message: 'type: External needs physical: add physical with the providerNetwork, or write type: Overlay',
    },
    {
      rule: "!has(self.physical) || self.type != 'Overlay'",
      message: 'physical needs type: External: write type: External, or remove physical',
    },
    {
      rule: "self.type != 'External' || (has(self.gateways) && self.gateways.size() == self.cidrs.size())",
      message: "an External Subnet needs gateways, the physical router's address in each of its cidrs: add them",
    },
    {
      rule: "self.type != 'External' || has(self.vpc) || (!(has(self.default) && self.default) && !has(self.namespaceSelector) && !has(self.qos.ingress) && !has(self.qos.egress) && !has(self.mtu) && self.dhcp.mode == 'Disabled')",
      message:
        'an External Subnet without vpc has no pods: add vpc, or remove default, namespaceSelector, mtu, qos and dhcp',
    },
    {
      rule: "!has(self.defaultIngress) || self.defaultIngress == 'Allow' || has(self.vpc)",
      fieldPath: '.defaultIngress',
      message: "can't be Deny in a Subnet that is in no Vpc, because no policy applies there: remove it",
    },
    {
      rule: "self.type != 'External' || (self.isolation.mode == 'Open' && self.routerAdvertisements.mode == 'Disabled' && self.egress.mode == 'Auto')",
      message:
        'isolation, egress and routerAdvertisements are not possible with type: External, because the physical router decides: remove them, and restrict pods with NetworkPolicies',
    },
    {
      rule: '!has(self.gateways) || self.gateways.all(g, !isIP(g) || !self.cidrs.all(c, isCIDR(c)) || self.cidrs.exists(c, cidr(c).containsIP(g)))',
      fieldPath: '.gateways',
      message:
        'lie outside the Subnet: write an address inside cidrs, for example 10.1.0.1 for 10.1.0.0/24, or leave gateways out for the first one',
    },
    {
      rule: "!has(self.gateways) || self.gateways.all(g, self.cidrs.all(c, !c.startsWith(g + '/')))",
      fieldPath: '.gateways',
      message:
        'hold the network address, which no host can have: write another address of cidrs, for example 10.1.0.1 for 10.1.0.0/24',
    },
    {
      rule: "!has(self.gateways) || self.gateways.all(g, !isIP(g) || ip(g).family() != 4 || self.cidrs.all(c, !isCIDR(c) || cidr(c).ip().family() != 4 || !cidr(c).containsIP(g) || [g.split('.').map(p, int(p))].all(b, (b[0] * 16777216 + b[1] * 65536 + b[2] * 256 + b[3] + 1) % [4294967296, 2147483648, 1073741824, 536870912, 268435456, 134217728, 67108864, 33554432, 16777216, 8388608, 4194304, 2097152, 1048576, 524288, 262144, 131072, 65536, 32768, 16384, 8192, 4096, 2048, 1024, 512, 256, 128, 64, 32, 16, 8, 4, 2, 1][cidr(c).prefixLength()] != 0)))",
      fieldPath: '.gateways',
      message:
        'hold the broadcast address, which no host can have: write another address of cidrs, for example 10.1.0.1 for 10.1.0.0/24',
    },
    {
      rule: "!has(self.excludes) || !self.cidrs.all(c, isCIDR(c)) || self.excludes.all(e, e.split('-').all(a, !isIP(a) || self.cidrs.exists(c, cidr(c).containsIP(a))))",
      fieldPath: '.excludes',
      message:
        'lie outside the Subnet: write addresses and ranges inside cidrs, for example 10.1.0.5 or 10.1.0.5-10.1.0.9 for 10.1.0.0/24',
    },
    {
      rule: "!has(self.pools) || self.type != 'External' || has(self.vpc)",
      fieldPath: '.pools',
      message: 'are for pods, and an External Subnet without vpc has none: add vpc, or remove pools',
    },
    {
      rule: "!has(self.pools) || !self.cidrs.all(c, isCIDR(c)) || self.pools.all(p, p.ranges.all(e, e.split('-').all(a, !isIP(a) || self.cidrs.exists(c, cidr(c).containsIP(a)))))",
      fieldPath: '.pools',
      message:
        'contain an address outside cidrs: write addresses and ranges inside cidrs, for example 10.1.0.5 or 10.1.0.5-10.1.0.9 for 10.1.0.0/24',
    },
    {
      rule: '!(has(self.default) && self.default) || !has(self.namespaceSelector)',
      message:
        'default: true and namespaceSelector exclude each other: a default Subnet serves the pods that no selector serves; remove one of them',
    },
    {
      rule: "!has(self.evpn) || self.type != 'External'",
      fieldPath: '.evpn',
      message: 'is for type: Overlay, because an External Subnet is a physical network already: remove evpn',
    },
    {
      rule: '!has(self.evpn) || (has(self.excludes) && self.excludes.size() > 0)',
      fieldPath: '.evpn',
      message: "needs excludes: list the addresses of the fabric's hosts there",
    },
    {
      rule: '!has(self.podSelector) || has(self.namespaceSelector)',
      message:
        'podSelector needs namespaceSelector: add namespaceSelector, {} for all namespaces, or remove podSelector',
    },
    {
      rule: "self.routerAdvertisements.mode == 'Disabled' || self.cidrs.exists(c, isCIDR(c) && cidr(c).ip().family() == 6)",
      fieldPath: '.routerAdvertisements.mode',
      message: 'needs an IPv6 range in cidrs: write mode: Disabled, or add an IPv6 range to cidrs',
    },
  ],
  fields: {
    type: tree45,
    vpc: tree16,
    physical: tree48,
    cidrs: tree49,
    gateways: tree50,
    excludes: tree52,
    pools: tree54,
    namespaceSelector: tree26,
    podSelector: tree26,
    allowedNamespaces: tree55,
    virtualIPs: tree56,
    limits: tree57,
    qos: tree60,
    egress: tree62,
    isolation: tree65,
    dhcp: tree68,
    evpn: tree57,
    routerAdvertisements: tree69,
  },
};
const tree71: RuleTree = {
  rules: [
    {
      rule: "!isCIDR(self.cidr) || (self.prefixLength >= cidr(self.cidr).prefixLength() && (self.cidr.contains(':') || self.prefixLength <= 29))",
      fieldPath: '.prefixLength',
      message: 'does not fit cidr: write at least the length of its prefix, and for IPv4 at most 29',
    },
  ],
  fields: { cidr: tree1 },
};
const tree72: RuleTree = {
  rules: [
    {
      rule: "self.all(a, self.all(b, a.cidr.contains(':') != b.cidr.contains(':') || a.prefixLength == b.prefixLength))",
      message:
        'has two entries of one address family with different prefix lengths: write the same prefixLength in both',
    },
  ],
  items: tree71,
};
const tree73: RuleTree = { nullHint: true, fields: { clients: tree28 } };
const tree74: RuleTree = {
  nullHint: true,
  fields: { platformAccess: tree73, clusterServices: tree18, allowedPrivateCidrs: tree11, exposedNodeSelector: tree26 },
};
const tree75: RuleTree = { nullHint: true, fields: { qos: tree60, dhcp: tree68, limits: tree57 } };
const tree76: RuleTree = {
  rules: [
    {
      rule: 'has(self.subnet) != (has(self.nodeAddress) && self.nodeAddress)',
      message:
        'write exactly one of subnet (a Subnet of type External) and nodeAddress: true (the address of the active node)',
    },
  ],
  fields: { subnet: tree16 },
};
const tree77: RuleTree = { nullHint: true, fields: { ingress: tree59, egress: tree59 } };
const tree78: RuleTree = {
  rules: [
    {
      rule: '!has(self.qos) || !(has(self.external.nodeAddress) && self.external.nodeAddress)',
      fieldPath: '.qos',
      message: "can't be used with external.nodeAddress: remove it, and limit the pods with the qos of their Subnet",
    },
  ],
  nullHint: true,
  fields: { external: tree76, placement: tree43, qos: tree77 },
};
const tree79: RuleTree = { nullHint: true, fields: { sharedServices: tree56 } };
const tree80: RuleTree = {
  rules: [
    {
      rule: '!has(self.sharedVpc) || !(has(self.ownRanges) || has(self.vpc) || has(self.gateway))',
      fieldPath: '.sharedVpc',
      message: "can't be used with ownRanges, vpc or gateway: remove them",
    },
    {
      rule: '!has(self.allowFrom) || has(self.sharedVpc) || (has(self.vpc) && has(self.vpc.platformAccess))',
      fieldPath: '.allowFrom',
      message: 'is only for a shared Vpc or for platform access: write sharedVpc or vpc.platformAccess, or remove it',
    },
    {
      rule: '!has(self.sharedVpc) || !has(self.grants)',
      fieldPath: '.grants',
      message: "can't be used with sharedVpc, because the settings of that Vpc apply: remove one of the two",
    },
  ],
  changes: [
    {
      rule: 'has(self.sharedVpc) == has(oldSelf.sharedVpc) && (!has(self.sharedVpc) || self.sharedVpc == oldSelf.sharedVpc)',
      fieldPath: '.sharedVpc',
      message: "can't be changed, because pods run in the networks of this class: create another VpcClass",
    },
    {
      rule: 'has(self.interfaces) == has(oldSelf.interfaces) && (!has(self.interfaces) || self.interfaces == oldSelf.interfaces)',
      fieldPath: '.interfaces',
      message: "can't be changed, because pods run in the networks of this class: create another VpcClass",
    },
  ],
  fields: {
    ranges: tree72,
    ownRanges: tree11,
    vpc: tree74,
    subnet: tree75,
    gateway: tree78,
    sharedVpc: tree16,
    allowFrom: tree64,
    grants: tree79,
  },
};
const tree81: RuleTree = {
  rules: [
    {
      rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')",
      message: 'is not a name: write lower-case letters, digits and dashes, for example backup-1',
      messageExpression:
        "self.lowerAscii().matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$') ? 'has capital letters, which names do not have: write ' + self.lowerAscii() : \"is not a name: write lower-case letters, digits and dashes, for example backup-1\"",
    },
    {
      rule: "!self.contains('--')",
      message: "has two dashes in a row, which separate the parts of a Subnet's name: write one",
    },
  ],
};
const tree82: RuleTree = { items: tree5 };
const tree83: RuleTree = {
  rules: [
    {
      rule: '!has(self.cidrs) || !has(self.prefixLength)',
      fieldPath: '.prefixLength',
      message: "can't be used with cidrs: remove one of the two",
    },
  ],
  fields: { name: tree81, podSelector: tree26, cidrs: tree49, allowFrom: tree82 },
};
const tree84: RuleTree = {
  rules: [
    {
      rule: 'self.all(a, self.exists_one(b, b.name == a.name))',
      message: 'holds two entries with the same name: give each its own',
    },
  ],
  items: tree83,
};
const tree85: RuleTree = {
  rules: [
    {
      rule: '!has(self.nextHops) || !has(self.destination) || !isCIDR(self.destination) || self.nextHops.all(h, !isIP(h) || ip(h).family() == cidr(self.destination).ip().family())',
      message:
        "nextHops are not of the destination's family: write IPv4 next hops for an IPv4 range, IPv6 next hops for an IPv6 range",
    },
  ],
  fields: { name: tree5, destination: tree6, nextHops: tree8 },
};
const tree86: RuleTree = {
  rules: [
    {
      rule: 'self.all(a, self.exists_one(b, b.destination == a.destination))',
      message: 'has two routes to one destination: write one with all next hops',
    },
    {
      rule: 'self.all(a, self.exists_one(b, b.name == a.name))',
      message: 'holds two entries with the same name: give each its own',
    },
  ],
  items: tree85,
};
const tree87: RuleTree = { items: tree46 };
const tree88: RuleTree = { fields: { name: tree5, cidrs: tree49, gateways: tree87 } };
const tree89: RuleTree = { items: tree88 };
const tree90: RuleTree = { nullHint: true, fields: { subnets: tree89, addresses: tree87, peers: tree18 } };
const tree91: RuleTree = { items: tree25 };
const tree92: RuleTree = {
  fields: {
    subnets: tree84,
    routes: tree86,
    peers: tree18,
    allocated: tree90,
    exposedServices: tree29,
    exposedServiceSelectors: tree91,
    sharedServiceSelectors: tree91,
    sharedServices: tree29,
  },
};
const tree93: RuleTree = {
  rules: [
    {
      rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')",
      message: 'is not a name: write lower-case letters, digits and dashes, for example team-a',
      messageExpression:
        "self.contains('/') ? \"has a slash: write the name alone, without a kind or a namespace before it\" : self.lowerAscii().matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$') ? 'has capital letters, which names do not have: write ' + self.lowerAscii() : \"is not a name: write lower-case letters, digits and dashes, for example team-a\"",
    },
  ],
  changes: [
    {
      rule: 'self == oldSelf',
      message: "can't be changed, because the addresses are of this Subnet: create another IP in the other Subnet",
    },
  ],
};
const tree94: RuleTree = {
  rules: [
    {
      rule: "self.matches('^[a-z][a-z0-9._-]{0,14}$') && self != 'lo'",
      message:
        "is not a name for a pod's interface: write at most 15 lower-case letters, digits, dots, dashes and underscores, for example eth0",
    },
  ],
  changes: [{ rule: 'self == oldSelf', message: "can't be changed: create another IP for the other interface" }],
};
const tree95: RuleTree = { nullHint: true, fields: { podSelector: tree25 } };
const tree96: RuleTree = {
  rules: [
    {
      rule: 'self.size() < 2 || !self.all(a, isIP(a)) || ip(self[0]).family() != ip(self[1]).family()',
      message:
        'holds two addresses of one family: write at most one IPv4 and one IPv6 address, and create another IP for more',
    },
  ],
  items: tree46,
};
const tree97: RuleTree = {
  rules: [
    {
      rule: "self.matches('^[0-9a-f]{2}(:[0-9a-f]{2}){5}$')",
      message:
        'is not a MAC address: write six pairs of hexadecimal digits in lower case with colons between them, for example 0a:00:00:00:00:50',
      messageExpression:
        "self.matches('^[0-9A-Fa-f]{2}([:-][0-9A-Fa-f]{2}){5}$') ? 'is not in the usual form: write ' + self.lowerAscii().replace('-', ':') : \"is not a MAC address: write six pairs of hexadecimal digits in lower case with colons between them, for example 0a:00:00:00:00:50\"",
    },
    {
      rule: "!self.matches('^[0-9a-f][13579bdf](:[0-9a-f]{2}){5}$') && self != '00:00:00:00:00:00'",
      message:
        'is a group address or zero: write a unicast MAC address, whose second digit is even, for example 0a:00:00:00:00:50',
    },
  ],
};
const tree98: RuleTree = { nullHint: true, fields: { name: tree41 } };
const tree99: RuleTree = {
  rules: [
    {
      rule: '!has(self.nextHop) || !isIP(self.nextHop) || !isCIDR(self.destination) || ip(self.nextHop).family() == cidr(self.destination).ip().family()',
      fieldPath: '.nextHop',
      message:
        'is of another family than destination: write an IPv4 next hop for an IPv4 destination, or an IPv6 next hop for an IPv6 destination',
    },
  ],
  fields: { destination: tree6, nextHop: tree46 },
};
const tree100: RuleTree = {
  rules: [
    {
      rule: 'self.all(a, self.exists_one(b, b.destination == a.destination))',
      message: 'has a destination twice: write each destination once',
    },
  ],
  items: tree99,
};
const tree101: RuleTree = {
  rules: [
    {
      rule: "self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?/[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$')",
      message:
        'is not the resource of a device plugin: write its domain and name as in resources.limits of a container, for example vendor.com/vf',
    },
  ],
};
const tree102: RuleTree = { nullHint: true, fields: { volume: tree5 } };
const tree103: RuleTree = {
  rules: [
    {
      rule: 'has(self.resource) != has(self.vhostUser)',
      message: 'must say one thing: write either resource or vhostUser',
    },
  ],
  nullHint: true,
  fields: { resource: tree101, vhostUser: tree102 },
};
const tree104: RuleTree = { nullHint: true, fields: { routes: tree100, device: tree103 } };
const tree105: RuleTree = {
  rules: [
    {
      rule: '!has(self.virtual) || !(has(self.target) || (has(self.floating) && self.floating) || has(self.mac))',
      fieldPath: '.virtual',
      message:
        'makes a virtual IP, which has no fixed pod and no MAC address of its own: remove target, floating and mac',
    },
    {
      rule: '!(has(self.floating) && self.floating) || !has(self.mac)',
      fieldPath: '.mac',
      message: 'is not possible for a floating address, which has the MAC address of its Gateway: remove mac',
    },
    {
      rule: "!(has(self.floating) && self.floating) || self.reclaimPolicy == 'Retain'",
      fieldPath: '.reclaimPolicy',
      message: 'must be Retain for a floating address, which stays when its pod is deleted: remove reclaimPolicy',
    },
    {
      rule: '!has(self.qos) || (has(self.floating) && self.floating)',
      fieldPath: '.qos',
      message: 'is only for a floating address: remove it, and limit the pod with a QoSPolicy',
    },
    {
      rule: "!has(self.target) || self.target.kind != 'IP' || ((has(self.floating) && self.floating) && self.interface == 'eth0')",
      fieldPath: '.target',
      message: 'can be an IP only for a floating address: write floating: true, and leave interface out',
    },
  ],
  changes: [
    {
      rule: '!has(oldSelf.addresses) || (has(self.addresses) && self.addresses == oldSelf.addresses)',
      fieldPath: '.addresses',
      message: 'can be added but not changed or removed: create another IP with the other addresses',
    },
    {
      rule: "!has(oldSelf.mac) || (has(self.mac) && (self.mac == oldSelf.mac || (has(self.target) && self.target.kind == 'VirtualMachine')))",
      fieldPath: '.mac',
      message: 'can be added but not changed or removed: create another IP with the other MAC address',
    },
    {
      rule: '!has(oldSelf.node) || (has(self.node) ? self.node == oldSelf.node : has(self.target) && !has(self.target.uid))',
      fieldPath: '.node',
      message: "can't be changed: it is the pod's node, and only the controller writes it",
    },
    {
      rule: '!has(oldSelf.attachment) || (has(self.attachment) ? self.attachment == oldSelf.attachment : has(self.target) && !has(self.target.uid))',
      fieldPath: '.attachment',
      message: "can't be changed: only the controller writes it, when it creates the IP of a pod",
    },
    {
      rule: 'has(self.virtual) == has(oldSelf.virtual)',
      fieldPath: '.virtual',
      message: "can't be added or removed: delete this IP, and create another one with the same addresses",
    },
    {
      rule: '(has(self.floating) && self.floating) == (has(oldSelf.floating) && oldSelf.floating) || !has(oldSelf.target)',
      fieldPath: '.floating',
      message: "can't be changed while target is set: remove target first",
    },
  ],
  fields: {
    subnet: tree93,
    interface: tree94,
    virtual: tree95,
    addresses: tree96,
    mac: tree97,
    target: tree98,
    node: tree41,
    attachment: tree104,
    qos: tree77,
  },
};
const tree106: RuleTree = {
  rules: [
    {
      rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')",
      message: 'is not a name: write lower-case letters, digits and dashes, for example team-a',
      messageExpression:
        "self.contains('/') ? \"has a slash: write the name alone, without a kind or a namespace before it\" : self.lowerAscii().matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$') ? 'has capital letters, which names do not have: write ' + self.lowerAscii() : \"is not a name: write lower-case letters, digits and dashes, for example team-a\"",
    },
  ],
  changes: [{ rule: 'self == oldSelf', message: "can't be changed: create another Gateway in the other Vpc" }],
};
const tree107: RuleTree = {
  rules: [
    {
      rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')",
      message: 'is not a name: write lower-case letters, digits and dashes, for example team-a',
      messageExpression:
        "self.contains('/') ? \"has a slash: write the name alone, without a kind or a namespace before it\" : self.lowerAscii().matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$') ? 'has capital letters, which names do not have: write ' + self.lowerAscii() : \"is not a name: write lower-case letters, digits and dashes, for example team-a\"",
    },
  ],
  changes: [{ rule: 'self == oldSelf', message: "can't be changed: create another Gateway on the other Subnet" }],
};
const tree108: RuleTree = {
  rules: [{ rule: 'self.all(a, self.exists_one(b, b == a))', message: 'holds an address twice: write each once' }],
  items: tree46,
};
const tree109: RuleTree = {
  rules: [
    {
      rule: 'has(self.subnet) != (has(self.nodeAddress) && self.nodeAddress)',
      message:
        'write exactly one of subnet (a Subnet of type External) and nodeAddress: true (the address of the active node)',
    },
    {
      rule: "!(has(self.nodeAddress) && self.nodeAddress) || !(has(self.addresses) || has(self.nextHops) || self.bfd == 'Enabled')",
      fieldPath: '.nodeAddress',
      message:
        "can't be used with addresses, nextHops or bfd, because the node's own address and routes apply: remove them",
    },
  ],
  changes: [
    {
      rule: '(has(self.nodeAddress) && self.nodeAddress) == (has(oldSelf.nodeAddress) && oldSelf.nodeAddress)',
      fieldPath: '.nodeAddress',
      message: "can't be changed: create another Gateway",
    },
  ],
  fields: { subnet: tree107, addresses: tree108, nextHops: tree8 },
};
const tree110: RuleTree = {
  rules: [
    {
      rule: "!has(self.qos) || self.floatingAddresses != 'Distributed'",
      fieldPath: '.qos',
      message:
        "can't be used with floatingAddresses: Distributed, because each node would apply the limit separately: remove one of the two",
    },
    {
      rule: "!has(self.qos) || self.external.bfd != 'Enabled'",
      fieldPath: '.qos',
      message: "can't be used with external.bfd, because the rate limit could drop BFD packets: remove one of the two",
    },
    {
      rule: '!has(self.qos) || !(has(self.external.nodeAddress) && self.external.nodeAddress)',
      fieldPath: '.qos',
      message: "can't be used with external.nodeAddress: remove it, and limit the pods with the qos of their Subnet",
    },
  ],
  fields: { vpc: tree106, external: tree109, placement: tree43, qos: tree77 },
};
const tree111: RuleTree = { nullHint: true, fields: { namespace: tree16, name: tree16 } };
const tree112: RuleTree = {
  rules: [
    {
      rule: "!has(self.snatAddresses) || self.snat == 'Enabled'",
      fieldPath: '.snatAddresses',
      message: 'snat: Disabled does not use snatAddresses: remove snatAddresses, or write snat: Enabled',
    },
    {
      rule: "!has(self.snatService) || self.snat == 'Enabled'",
      fieldPath: '.snatService',
      message: 'snat: Disabled does not use snatService: remove snatService, or write snat: Enabled',
    },
    {
      rule: '!has(self.snatService) || !has(self.snatAddresses)',
      fieldPath: '.snatService',
      message: 'snatService and snatAddresses both choose the source address: remove one of them',
    },
  ],
  fields: {
    namespaceSelector: tree25,
    podSelector: tree26,
    destinations: tree11,
    gateways: tree29,
    snatService: tree111,
    snatAddresses: tree61,
  },
};
const tree113: RuleTree = {
  rules: [
    {
      rule: "self.matches('^[a-z][a-z0-9._-]{0,14}$') && self != 'lo'",
      message:
        "is not a name for a pod's interface: write at most 15 lower-case letters, digits, dots, dashes and underscores, for example eth0",
    },
  ],
  changes: [
    {
      rule: 'self == oldSelf',
      message:
        "can't be changed, because pods have the interface: create another NetworkAttachment for the other interface",
    },
  ],
};
const tree114: RuleTree = {
  rules: [
    {
      rule: "self.interface == 'eth0' || has(self.subnet)",
      fieldPath: '.subnet',
      message: 'is required for an additional interface: write the name of a Subnet',
    },
    {
      rule: "self.interface != 'eth0' || (has(self.device) && has(self.device.resource) && !has(self.subnet) && !has(self.routes) && self.provision == 'WithPod')",
      fieldPath: '.interface',
      message:
        'is eth0, which every pod has already: write the name of an additional one, for example net1, or write device.resource without subnet, routes and provision',
    },
    {
      rule: "self.interface != 'eth0' || !has(self.services)",
      fieldPath: '.services',
      message: 'is for additional interfaces: remove services, and give the Service a selector, which leads to eth0',
    },
    {
      rule: "self.provision == 'WithPod' || !has(self.routes) || self.routes.all(r, !isCIDR(r.destination) || cidr(r.destination).prefixLength() > 0)",
      fieldPath: '.routes',
      message:
        "has a default route, which an interface with provision: OnRequest can't have: remove it, or write provision: WithPod",
    },
    {
      rule: "!has(self.device) || !has(self.device.vhostUser) || (!has(self.routes) && self.provision == 'WithPod')",
      fieldPath: '.device',
      message:
        'has vhostUser, and the program behind the socket sets its own routes from the start: remove routes and provision',
    },
  ],
  fields: {
    podSelector: tree25,
    interface: tree113,
    subnet: tree16,
    routes: tree100,
    services: tree29,
    device: tree103,
  },
};
const tree115: RuleTree = {
  rules: [
    { rule: 'has(self.rate) || has(self.dscp)', message: 'has no effect: write rate or dscp' },
    { rule: '!has(self.burst) || has(self.rate)', message: 'burst needs rate: add rate, or remove burst' },
  ],
  nullHint: true,
  fields: { rate: tree58, burst: tree58 },
};
const tree116: RuleTree = {
  rules: [
    {
      rule: 'has(self.cidrs) || has(self.ports)',
      message:
        'matches nothing: write cidrs, ports or both; limits for all traffic belong in spec.ingress and spec.egress',
    },
    {
      rule: 'has(self.rate) || (has(self.unlimited) && self.unlimited) || has(self.dscp)',
      message: 'has no effect: write rate, unlimited: true or dscp',
    },
    {
      rule: '!has(self.rate) || !(has(self.unlimited) && self.unlimited)',
      message: 'rate and unlimited exclude each other: remove one of them',
    },
    { rule: '!has(self.burst) || has(self.rate)', message: 'burst needs rate: add rate, or remove burst' },
    {
      rule: "!has(self.dscp) || self.direction == 'Egress'",
      message: 'dscp belongs to direction: Egress only: only what a pod sends is marked',
    },
  ],
  fields: { name: tree5, cidrs: tree11, ports: tree13, rate: tree58, burst: tree58 },
};
const tree117: RuleTree = {
  rules: [
    {
      rule: 'self.all(a, self.exists_one(b, b.name == a.name))',
      message: 'holds two rules of the same name: give each its own',
    },
  ],
  items: tree116,
};
const tree118: RuleTree = {
  rules: [
    {
      rule: 'has(self.ingress) || has(self.egress) || (has(self.rules) && self.rules.size() > 0)',
      message: 'has no effect: write at least one of ingress, egress and rules',
    },
  ],
  fields: { podSelector: tree25, ingress: tree59, egress: tree115, rules: tree117 },
};
const tree119: RuleTree = {
  rules: [
    {
      rule: "self.matches('^[a-z][a-z0-9._-]{0,14}$') && self != 'lo'",
      message:
        "is not a name for a pod's interface: write at most 15 lower-case letters, digits, dots, dashes and underscores, for example eth0",
    },
  ],
};
const tree120: RuleTree = { items: tree119 };
const tree121: RuleTree = {
  rules: [
    { rule: 'has(self.group) || has(self.cidr)', message: 'is empty: write group (a SecurityGroup) or cidr (a range)' },
    { rule: '!has(self.group) || !has(self.cidr)', message: 'has group and cidr: write two peers, one with each' },
    {
      rule: '!has(self.namespace) || !has(self.cidr)',
      fieldPath: '.namespace',
      message: 'belongs to group: remove namespace, because a range is in no namespace',
    },
  ],
  fields: { group: tree16, namespace: tree16, cidr: tree6 },
};
const tree122: RuleTree = { items: tree121 };
const tree123: RuleTree = {
  rules: [
    {
      rule: '!has(self.endPort) || has(self.port)',
      message: 'endPort needs port: write the first port of the range as port, the last as endPort',
    },
    {
      rule: '!has(self.endPort) || !has(self.port) || self.endPort >= self.port',
      message: 'endPort is smaller than port: write the first port of the range as port, the last as endPort',
    },
    {
      rule: 'has(self.protocol) || has(self.port)',
      message: 'needs port or protocol: write port for one TCP port, or protocol for all its ports',
    },
    {
      rule: "!has(self.protocol) || self.protocol != 'ICMP' || !has(self.port)",
      fieldPath: '.port',
      message: 'ICMP has no ports: remove port',
    },
  ],
};
const tree124: RuleTree = { items: tree123 };
const tree125: RuleTree = { fields: { name: tree5, peers: tree122, ports: tree124 } };
const tree126: RuleTree = {
  rules: [
    {
      rule: 'self.all(a, self.exists_one(b, b.name == a.name))',
      message: 'holds two entries with the same name: give each its own',
    },
  ],
  items: tree125,
};
const tree127: RuleTree = {
  rules: [
    {
      rule: 'has(self.podSelector) || has(self.ipSelector)',
      message: 'selects no members: write podSelector ({} selects all pods of the namespace) or ipSelector',
    },
    {
      rule: '!has(self.interfaces) || has(self.podSelector)',
      fieldPath: '.interfaces',
      message: 'interfaces are those of selected pods: write podSelector too, or remove interfaces',
    },
  ],
  fields: { podSelector: tree26, interfaces: tree120, ipSelector: tree26, ingress: tree126, egress: tree126 },
};
const tree128: RuleTree = {
  rules: [
    {
      rule: "self.matches('^mirror[0-9]{1,3}$')",
      message: 'is not a name for a mirror: write mirror and a number, for example mirror0',
    },
  ],
};
const tree129: RuleTree = { nullHint: true, fields: { name: tree128 } };
const tree130: RuleTree = { nullHint: true, fields: { remote: tree46 } };
const tree131: RuleTree = {
  rules: [
    {
      rule: '[has(self.nodeInterface), has(self.pod), has(self.gre), has(self.erspan)].exists_one(x, x)',
      message: 'write exactly one of nodeInterface, pod, gre and erspan',
    },
  ],
  changes: [{ rule: 'self == oldSelf', message: "can't be changed: create another session" }],
  fields: { nodeInterface: tree129, pod: tree98, gre: tree130, erspan: tree130 },
};
const tree132: RuleTree = { fields: { podSelector: tree25, sink: tree131 } };
const tree133: RuleTree = {
  rules: [
    {
      rule: 'has(self.subnet) || has(self.cidrs) || has(self.ranges)',
      message: 'has no addresses: write subnet, cidrs or ranges',
    },
    {
      rule: '!has(self.subnet) || (!has(self.cidrs) && !has(self.ranges))',
      fieldPath: '.subnet',
      message: "can't be used with cidrs or ranges: remove them, or create another pool for them",
    },
    {
      rule: '!has(self.subnet) || !has(self.limits)',
      fieldPath: '.limits',
      message: "can't be used with subnet: write limits.addressesPerNamespace in that Subnet",
    },
  ],
  changes: [
    {
      rule: 'has(self.subnet) == has(oldSelf.subnet) && (!has(self.subnet) || self.subnet == oldSelf.subnet)',
      fieldPath: '.subnet',
      message: "can't be changed, because Services hold addresses of this pool: create another pool",
    },
  ],
  fields: {
    subnet: tree16,
    cidrs: tree11,
    ranges: tree52,
    serviceSelector: tree26,
    namespaceSelector: tree26,
    limits: tree57,
  },
};
const tree134: RuleTree = {
  rules: [
    {
      rule: "self.matches('^[A-Za-z0-9][A-Za-z0-9._-]{0,14}$') && self != 'lo'",
      message:
        "is not the name of a node's NIC: write at most 15 letters, digits, dots, dashes and underscores, for example eth1 or enp3s0",
    },
  ],
};
const tree135: RuleTree = {
  rules: [
    {
      rule: 'has(self.interface) != (has(self.routed) && self.routed)',
      message: 'needs exactly one of interface and routed: write interface with the name of a NIC, or routed: true',
    },
    {
      rule: '!(has(self.routed) && self.routed) || !(has(self.shared) && self.shared)',
      message: 'is routed, so it has no NIC to share: remove shared',
    },
  ],
  fields: { nodeSelector: tree26, interface: tree134 },
};
const tree136: RuleTree = {
  rules: [
    {
      rule: 'self.all(u, has(u.nodeSelector) || u == self[self.size() - 1])',
      message:
        'has entries after one that selects every node, which are never used: write that one last, or give it a nodeSelector',
    },
    {
      rule: 'self.all(u, (has(u.routed) && u.routed)) || self.all(u, !(has(u.routed) && u.routed))',
      message: 'mix NICs with routed: write routed: true in all entries or in none',
    },
  ],
  changes: [
    {
      rule: 'self.exists(u, (has(u.routed) && u.routed)) == oldSelf.exists(u, (has(u.routed) && u.routed))',
      message: 'cannot change between NICs and routed: create another ProviderNetwork',
    },
  ],
  items: tree135,
};
const tree137: RuleTree = {
  rules: [
    {
      rule: '!(has(self.staticRoutes) && self.staticRoutes) || self.uplinks.all(u, (has(u.routed) && u.routed))',
      fieldPath: '.staticRoutes',
      message: 'needs routed uplinks: remove it, because routers reach a physical network by themselves',
    },
  ],
  fields: { uplinks: tree136 },
};
const tree138: RuleTree = {
  rules: [
    {
      rule: 'self != 23456',
      message: 'is 23456, a placeholder for routers that support only 2-byte AS numbers: write the real AS number',
    },
  ],
};
const tree139: RuleTree = {
  rules: [
    {
      rule: '(has(self.address) ? 1 : 0) + (has(self.interface) ? 1 : 0) + (has(self.defaultGateway) ? 1 : 0) == 1',
      message: 'must name one router: write exactly one of address, interface and defaultGateway',
    },
    {
      rule: '!has(self.maxHops) || has(self.address)',
      fieldPath: '.maxHops',
      message: 'needs address: remove it, because a router on an interface or a default gateway is a neighbour',
    },
    {
      rule: "!has(self.address) || !self.address.matches('^fe[89ab][0-9a-f]:')",
      fieldPath: '.address',
      message: "is link-local: write the node's NIC into interface instead",
    },
    {
      rule: "!has(self.interface) || self.interface.matches('[A-Za-z]')",
      fieldPath: '.interface',
      message: 'has no letter, so it reads as an address: write a NIC such as eth2, or use the field address',
    },
  ],
  fields: { address: tree7, interface: tree134, asn: tree138 },
};
const tree140: RuleTree = {
  rules: [
    {
      rule: 'self.all(a, self.exists_one(b, (has(a.address) && has(b.address) && a.address == b.address) || (has(a.interface) && has(b.interface) && a.interface == b.interface) || (has(a.defaultGateway) && has(b.defaultGateway) && a.defaultGateway == b.defaultGateway)) || !(has(a.address) || has(a.interface) || has(a.defaultGateway)))',
      message: 'names a router twice: remove one of the entries',
    },
  ],
  items: tree139,
};
const tree141: RuleTree = {
  rules: [
    {
      rule: "self.matches('^[-._A-Za-z0-9]+$')",
      message:
        'is not a key of a Secret: write letters, digits, dots, dashes and underscores, for example rack-1, and put the password into the Secret bgp-passwords',
    },
  ],
};
const tree142: RuleTree = {
  rules: [
    {
      rule: "self == 'no-export' || (self.matches('^(0|[1-9][0-9]{0,9})(:(0|[1-9][0-9]{0,9})){1,2}$') && self.split(':').all(n, int(n) <= (self.split(':').size() == 2 ? 65535 : 4294967295)))",
      message:
        'is not a community: write two numbers up to 65535 such as 65000:100, three up to 4294967295 such as 65000:1:100, or no-export',
    },
  ],
};
const tree143: RuleTree = { items: tree142 };
const tree144: RuleTree = {
  rules: [
    {
      rule: '(has(self.loadBalancerIPPool) ? 1 : 0) + (has(self.subnet) ? 1 : 0) + (has(self.cidr) ? 1 : 0) == 1',
      message: 'must name one thing: write exactly one of loadBalancerIPPool, subnet and cidr',
    },
    {
      rule: '!(has(self.hostRoutes) && self.hostRoutes) || has(self.subnet)',
      fieldPath: '.hostRoutes',
      message: 'needs subnet: remove it, because the addresses of Services are always announced one by one',
    },
  ],
  fields: { loadBalancerIPPool: tree16, subnet: tree16, cidr: tree6, communities: tree143 },
};
const tree145: RuleTree = {
  rules: [
    {
      rule: 'self.all(a, self.exists_one(b, (has(a.loadBalancerIPPool) && has(b.loadBalancerIPPool) && a.loadBalancerIPPool == b.loadBalancerIPPool) || (has(a.subnet) && has(b.subnet) && a.subnet == b.subnet) || (has(a.cidr) && has(b.cidr) && a.cidr == b.cidr)) || !(has(a.loadBalancerIPPool) || has(a.subnet) || has(a.cidr)))',
      message: 'names a pool, Subnet or network twice: remove one of the entries',
    },
  ],
  items: tree144,
};
const tree146: RuleTree = {
  fields: {
    nodeSelector: tree26,
    localASN: tree138,
    routers: tree140,
    passwordKey: tree141,
    announce: tree145,
    learnExactly: tree11,
    learn: tree11,
  },
};
const tree147: RuleTree = { fields: { address: tree46 } };
const tree148: RuleTree = { items: tree147 };
const tree149: RuleTree = {
  rules: [
    {
      rule: "self.protocol != 'NetFlow' || !has(self.sampling)",
      message:
        'sampling and protocol: NetFlow exclude each other, because NetFlow counts every packet: remove sampling, or write IPFIX or sFlow',
    },
    {
      rule: "self.protocol != 'sFlow' || !has(self.activeTimeoutSeconds)",
      message:
        'activeTimeoutSeconds and protocol: sFlow exclude each other, because sFlow sends single packets: remove activeTimeoutSeconds, or write IPFIX or NetFlow',
    },
    {
      rule: "!has(self.content) || self.content != 'PolicyDecisions' || self.protocol == 'IPFIX'",
      message:
        'content: PolicyDecisions needs IPFIX, because the other protocols have no field for the policy: write protocol: IPFIX',
    },
    {
      rule: "!has(self.content) || self.content != 'PolicyDecisions' || !has(self.sampling) || self.sampling <= 65535",
      message: 'sampling is at most 65535 with content: PolicyDecisions: write a smaller number',
    },
  ],
  fields: { collectors: tree148, nodeSelector: tree26, vpcs: tree29 },
};
const tree150: RuleTree = { nullHint: true, fields: { address: tree46, externalAddress: tree46 } };
const tree151: RuleTree = { fields: { name: tree16, interface: tree134 } };
const tree152: RuleTree = {
  rules: [
    {
      rule: 'self.all(a, self.exists_one(b, b.interface == a.interface))',
      message: 'names the same interface twice: give each ProviderNetwork a NIC of its own',
    },
    {
      rule: 'self.all(a, self.exists_one(b, b.name == a.name))',
      message: 'holds two entries with the same name: give each its own',
    },
  ],
  items: tree151,
};
const tree153: RuleTree = { nullHint: true, fields: { localASN: tree138 } };
const tree154: RuleTree = {
  rules: [
    {
      rule: "self.matches('^[0-9a-f]{4,8}:[0-9a-f]{2}:[01][0-9a-f][.][0-7]$')",
      message: 'is not a PCI address: write it as lspci -D prints it, for example 0000:3b:00.0',
    },
  ],
};
const tree155: RuleTree = {
  rules: [
    {
      rule: 'has(self.pciAddress) != has(self.interface)',
      message: 'names no NIC or two: write either pciAddress or interface',
    },
    {
      rule: 'has(self.pciAddress) || !(has(self.mtu) || has(self.queues))',
      message: 'mtu and queues need pciAddress: remove them, or name the NIC by its PCI address',
    },
  ],
  nullHint: true,
  fields: { pciAddress: tree154, interface: tree134 },
};
const tree156: RuleTree = { nullHint: true, fields: { nic: tree155 } };
const tree157: RuleTree = {
  rules: [
    {
      rule: '!has(self.dpdk) || !has(self.dpdk.nic) || (has(self.tunnel) && has(self.tunnel.address))',
      message: 'dpdk.nic needs an address: write it into tunnel.address',
    },
    {
      rule: "!has(self.dpdk) || !has(self.dpdk.nic) || !has(self.tunnel) || !has(self.tunnel.address) || self.tunnel.address.contains(':') || self.dpdk.nic.prefixLength <= 31",
      message: 'dpdk.nic.prefixLength is too long for the IPv4 address in tunnel.address: write at most 31',
    },
    {
      rule: "!has(self.dpdk) || !has(self.hardwareOffload) || self.hardwareOffload != 'Enabled'",
      message: 'dpdk and hardwareOffload: Enabled exclude each other: remove one of them',
    },
  ],
  fields: { tunnel: tree150, providerNetworks: tree152, bgp: tree153, dpdk: tree156 },
};
const tree158: RuleTree = { fields: { names: tree57, expired: tree57 } };
const tree159: RuleTree = {
  rules: [
    {
      rule: "!self.address.contains(':')",
      fieldPath: '.address',
      message: 'is an IPv6 address, and the hybrid overlay has only IPv4: write an IPv4 address',
    },
    {
      rule: "self.cidrs.all(c, !c.contains(':'))",
      fieldPath: '.cidrs',
      message: 'has an IPv6 range, and the hybrid overlay has only IPv4: remove that range',
    },
  ],
  fields: { name: tree5, address: tree46, mac: tree97, cidrs: tree11 },
};
const tree160: RuleTree = {
  rules: [
    {
      rule: 'self.all(a, self.exists_one(b, b.address == a.address))',
      message: 'has one address twice: write one entry with all ranges of that endpoint',
    },
    {
      rule: 'self.all(a, self.exists_one(b, b.name == a.name))',
      message: 'holds two entries with the same name: give each its own',
    },
  ],
  items: tree159,
};
const tree161: RuleTree = {
  rules: [
    {
      rule: 'has(self.agent) || has(self.endpoints)',
      message: 'connects nothing: add agent (Flannel or OVNKubernetes) or endpoints',
    },
    {
      rule: "!has(self.vni) || !has(self.agent) || self.agent != 'OVNKubernetes'",
      fieldPath: '.vni',
      message: 'is always 4097 with the agent OVNKubernetes: remove vni',
    },
    {
      rule: '!(self.port in [6081, 6082, 4790, 14789, 51880, 51881, 51882])',
      fieldPath: '.port',
      message:
        'is a port of Geneve, mirrors, EVPN, encryption or links between clusters: write another one, for example 4789 or 8472',
    },
  ],
  changes: [
    {
      rule: 'self.subnet == oldSelf.subnet',
      fieldPath: '.subnet',
      message:
        "can't be changed, because pods have addresses from the nodes' ranges in it: remove hybridOverlay, and add it again",
    },
  ],
  nullHint: true,
  fields: { subnet: tree16, endpoints: tree160 },
};
const tree162: RuleTree = {
  rules: [
    {
      rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')",
      message: 'is not a name: write lower-case letters, digits and dashes, for example team-a',
      messageExpression:
        "self.contains('/') ? \"has a slash: write the name alone, without a kind or a namespace before it\" : self.lowerAscii().matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$') ? 'has capital letters, which names do not have: write ' + self.lowerAscii() : \"is not a name: write lower-case letters, digits and dashes, for example team-a\"",
    },
  ],
  changes: [
    {
      rule: 'self == oldSelf',
      message:
        "can't be changed, because other clusters know this one by it: delete all RemoteClusters, remove the field, and then write the new name",
    },
  ],
};
const tree163: RuleTree = { items: tree1 };
const tree164: RuleTree = { fields: { service: tree17, clusterDomain: tree66 } };
const tree165: RuleTree = { nullHint: true, fields: { nodeSelector: tree25, interface: tree128 } };
const tree166: RuleTree = { fields: { collectors: tree11, namespaceSelector: tree26, nodeMirror: tree165 } };
const tree167: RuleTree = {
  rules: [
    {
      rule: "self.matches('^(ssl|tcp):([A-Za-z0-9._-]+|\\\\[[0-9a-fA-F:.]+\\\\]):[0-9]{1,5}$') || self.matches('^unix:/[^ ]+$')",
      message:
        'is not a database server: write ssl:HOST:PORT, tcp:HOST:PORT or unix:/PATH, an IPv6 address in brackets, for example ssl:[fd00::1]:6641',
      messageExpression:
        'self.matches(r\'[\\s,;]\') ? "has a blank, a comma or a semicolon: write each server as a list entry of its own, for example ssl:10.0.0.1:6641" : self.contains(\'://\') ? "is a URL: write ssl:HOST:PORT or tcp:HOST:PORT, for example ssl:10.0.0.1:6641" : self.matches(\'^(ssl|tcp):([A-Za-z0-9._-]+|[[].*[]])$\') ? "has no port: add it, for example ssl:10.0.0.1:6641" : "is not a database server: write ssl:HOST:PORT, tcp:HOST:PORT or unix:/PATH, an IPv6 address in brackets, for example ssl:[fd00::1]:6641"',
    },
    {
      rule: "!self.matches('^(ssl|tcp):.*:[0-9]{1,5}$') || (int(self.substring(self.lastIndexOf(':') + 1)) >= 1 && int(self.substring(self.lastIndexOf(':') + 1)) <= 65535)",
      message: 'has a port that does not exist: write a number from 1 to 65535, for example ssl:10.0.0.1:6641',
    },
  ],
};
const tree168: RuleTree = { items: tree167 };
const tree169: RuleTree = { nullHint: true, fields: { northbound: tree168, southbound: tree168, tlsSecret: tree41 } };
const tree170: RuleTree = {
  rules: [
    {
      rule: '!has(self.podCidrs) || !(self.podCidrs + self.joinCidrs).all(c, isCIDR(c)) || self.podCidrs.all(a, self.joinCidrs.all(b, !cidr(a).containsCIDR(b) && !cidr(b).containsCIDR(a)))',
      fieldPath: '.podCidrs',
      message: 'overlaps joinCidrs: choose ranges that have no address in common',
    },
    {
      rule: "(has(self.role) && self.role == 'Secondary') || !has(self.podCidrs) || !has(self.serviceCidrs) || !(self.podCidrs + self.serviceCidrs).all(c, isCIDR(c)) || self.podCidrs.all(a, self.serviceCidrs.all(b, !cidr(a).containsCIDR(b) && !cidr(b).containsCIDR(a)))",
      fieldPath: '.podCidrs',
      message: 'overlaps serviceCidrs: choose ranges that have no address in common',
    },
    {
      rule: "!has(self.nodeSelector) || (has(self.role) && self.role == 'Secondary')",
      fieldPath: '.nodeSelector',
      message:
        'is only for the role Secondary: remove the field, and give the other nodes the label subnetes.io/foreign',
    },
    {
      rule: "!has(self.hybridOverlay) || self.hybridOverlay.port != 4789 || self.encapsulation != 'VXLAN'",
      fieldPath: '.hybridOverlay',
      message:
        'needs UDP port 4789, and so does encapsulation VXLAN: write encapsulation: Geneve, or another hybridOverlay.port',
    },
    {
      rule: "!has(self.hybridOverlay) || !has(self.encryption) || self.encryption != 'Enabled' || (has(self.hybridOverlay.clearTraffic) && self.hybridOverlay.clearTraffic == 'Allowed')",
      fieldPath: '.hybridOverlay',
      message:
        'is never encrypted, and encryption is Enabled: add hybridOverlay.clearTraffic: Allowed to accept unencrypted traffic with nodes that do not run Subnetes, or remove one of the two',
    },
    {
      rule: '!has(self.serviceCidrs) || !(self.serviceCidrs + self.joinCidrs).all(c, isCIDR(c)) || self.serviceCidrs.all(a, self.joinCidrs.all(b, !cidr(a).containsCIDR(b) && !cidr(b).containsCIDR(a)))',
      fieldPath: '.serviceCidrs',
      message: 'overlaps joinCidrs: choose ranges that have no address in common',
    },
  ],
  changes: [
    {
      rule: "(has(self.role) ? self.role : 'Primary') == (has(oldSelf.role) ? oldSelf.role : 'Primary')",
      fieldPath: '.role',
      message:
        "can't be changed, and a missing role means Primary: write the role that the NetworkConfig has now, or uninstall Subnetes and install it in the other role",
    },
  ],
  fields: {
    nodeSelector: tree26,
    hybridOverlay: tree161,
    clusterName: tree162,
    podCidrs: tree2,
    joinCidrs: tree2,
    nodeLocalCidrs: tree11,
    serviceCidrs: tree163,
    compatibility: tree57,
    clusterServices: tree18,
    dns: tree164,
    mirroring: tree166,
    database: tree169,
  },
};
const tree171: RuleTree = {
  rules: [
    { rule: 'has(self.pod) != has(self.from)', message: 'write exactly one of pod and from' },
    {
      rule: "has(self.port) != (self.protocol == 'ICMP')",
      message: 'TCP, UDP and SCTP need a port, and ICMP has none: write port: 80, or protocol: ICMP',
    },
  ],
  nullHint: true,
  fields: { pod: tree41, namespace: tree16, from: tree46, to: tree46 },
};
const tree172: RuleTree = {
  rules: [
    {
      rule: 'has(self.sinceSeconds) || (has(self.follow) && self.follow)',
      message: 'write follow: true, sinceSeconds, or both',
    },
  ],
  nullHint: true,
  fields: { namespace: tree16, pod: tree41, vpc: tree16 },
};
const tree173: RuleTree = { nullHint: true, fields: { namespace: tree16, name: tree41 } };
const tree174: RuleTree = {
  rules: [
    {
      rule: 'has(self.flows) ? !has(self.packet) && !has(self.object) : has(self.packet) != has(self.object)',
      message: 'write exactly one of packet, object and flows',
    },
  ],
  changes: [{ rule: 'self == oldSelf', message: "can't be changed: create another Inspection" }],
  fields: { packet: tree171, flows: tree172, object: tree173 },
};

/** The CEL rules of each kind, at the place in the object where they are evaluated. */
export const ruleTrees: { readonly [K in KindName]: RuleTree } = {
  Vpc: {
    rules: [
      {
        rule: "self.metadata.name.size() <= 63 && !self.metadata.name.contains('.')",
        message:
          'the name has more than 63 characters or a dot, so no Subnet could name this Vpc: choose a short name of letters, digits and dashes, for example team-a',
      },
      {
        rule: '!has(self.spec.platformAccess) || !has(self.spec.nodeAttachment)',
        fieldPath: '.spec.platformAccess',
        message:
          'is for Vpcs without nodeAttachment: remove it, and connect this Vpc to the default Vpc with a VpcPeering',
      },
    ],
    changes: [
      {
        rule: "!has(oldSelf.spec.nodeAttachment) || (has(self.spec.nodeAttachment) && self.spec.nodeAttachment == oldSelf.spec.nodeAttachment) || (!has(self.status.joinCidrs) && has(self.status.conditions) && self.status.conditions.exists(c, c.type == 'Accepted' && c.status == 'False'))",
        fieldPath: '.spec.nodeAttachment',
        message:
          "can't be changed or removed once it is accepted, because nodes have addresses in it: create another Vpc",
      },
    ],
    fields: { spec: tree37 },
  },
  VpcPeering: {
    rules: [
      {
        rule: "self.metadata.name.size() <= 63 && !self.metadata.name.contains('.')",
        message:
          'the name has more than 63 characters or a dot: choose a short name of letters, digits and dashes, for example red-green',
      },
    ],
    fields: { spec: tree39 },
  },
  RemoteCluster: {
    rules: [
      {
        rule: "self.metadata.name.size() <= 63 && !self.metadata.name.contains('.')",
        message:
          'the name has more than 63 characters or a dot: write the clusterName of the other cluster, for example west',
      },
    ],
    fields: { spec: tree44 },
  },
  Subnet: {
    rules: [
      {
        rule: "self.metadata.name.size() <= 63 && !self.metadata.name.contains('.')",
        message:
          'the name has more than 63 characters or a dot, so no IP could name this Subnet: choose a short name of letters, digits and dashes, for example web',
      },
    ],
    changes: [
      {
        rule: "!has(oldSelf.spec.vpc) || (has(self.spec.vpc) && self.spec.vpc == oldSelf.spec.vpc) || (has(oldSelf.spec.physical) && has(oldSelf.status) && !has(oldSelf.status.router) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c, c.type == 'Accepted' && c.status == 'False'))",
        fieldPath: '.spec.vpc',
        message:
          "can't be changed, because pods may have addresses of this Subnet: create another Subnet in the other Vpc",
      },
      {
        rule: "self.spec.cidrs == oldSelf.spec.cidrs || (has(oldSelf.status) && !has(oldSelf.status.gateways) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c, c.type == 'Accepted' && c.status == 'False')) || (has(oldSelf.status) && has(oldSelf.status.cidrs) ? self.spec.cidrs.size() >= oldSelf.status.cidrs.size() && [0, 1].all(i, i >= oldSelf.status.cidrs.size() || !isCIDR(self.spec.cidrs[i]) || cidr(self.spec.cidrs[i]).containsCIDR(oldSelf.status.cidrs[i])) : self.spec.cidrs.size() >= oldSelf.spec.cidrs.size() && [0, 1].all(i, i >= oldSelf.spec.cidrs.size() || !isCIDR(self.spec.cidrs[i]) || cidr(self.spec.cidrs[i]).containsCIDR(oldSelf.spec.cidrs[i])))",
        fieldPath: '.spec.cidrs',
        message:
          "can't be changed, because pods may have addresses of this Subnet, except to wider ranges that contain the present ones in the same order, or by a range of the other family at the end of the list: for a smaller range, another range or fewer families, create a second Subnet with the same selectors, delete this one, and recreate its pods",
      },
      {
        rule: 'self.spec.cidrs == oldSelf.spec.cidrs || !has(oldSelf.status) || !has(oldSelf.status.gateways) || has(oldSelf.status.cidrs)',
        fieldPath: '.spec.cidrs',
        message:
          "can't be changed before the controller has written status.cidrs: finish the upgrade of Subnetes first",
      },
      {
        rule: "(has(oldSelf.spec.gateways) ? has(self.spec.gateways) && self.spec.gateways == oldSelf.spec.gateways : !has(self.spec.gateways) || (has(oldSelf.status) && has(oldSelf.status.gateways) && self.spec.gateways == oldSelf.status.gateways)) || (has(oldSelf.status) && has(oldSelf.status.gateways) && oldSelf.status.gateways.size() == 1 && ((has(self.spec.gateways) && oldSelf.status.gateways[0] in self.spec.gateways) || ((!has(self.spec.gateways) || self.spec.gateways.all(g, g.contains(':') != oldSelf.status.gateways[0].contains(':'))) && (!has(oldSelf.spec.gateways) || !(oldSelf.status.gateways[0] in oldSelf.spec.gateways))))) || (has(oldSelf.status) && !has(oldSelf.status.gateways) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c, c.type == 'Accepted' && c.status == 'False'))",
        fieldPath: '.spec.gateways',
        message: "can't be changed, because pods have them as their default routes: create another Subnet",
      },
    ],
    fields: { spec: tree70 },
  },
  VpcClass: {
    rules: [
      {
        rule: 'self.metadata.name.size() <= 63',
        message:
          'the name has more than 63 characters, so no label could name this class: choose a short name, for example standard',
      },
    ],
    fields: { spec: tree80 },
  },
  VpcClaim: {
    rules: [
      {
        rule: "self.metadata.name.size() <= 63 && !self.metadata.name.contains('.') && !self.metadata.name.contains('--')",
        message:
          "the name has more than 63 characters, a dot or two dashes in a row, so it can't be a part of a Vpc's name: choose a short name, for example main",
      },
    ],
    fields: { spec: tree92 },
  },
  IP: { fields: { spec: tree105 } },
  Gateway: {
    rules: [
      {
        rule: "self.metadata.name.size() <= 63 && !self.metadata.name.contains('.')",
        message:
          'the name has more than 63 characters or a dot, so nothing could name this Gateway: choose a short name of letters, digits and dashes, for example edge',
      },
    ],
    fields: { spec: tree110 },
  },
  Egress: { fields: { spec: tree112 } },
  NetworkAttachment: { fields: { spec: tree114 } },
  QoSPolicy: { fields: { spec: tree118 } },
  SecurityGroup: {
    rules: [
      {
        rule: "self.metadata.name.size() <= 63 && !self.metadata.name.contains('.')",
        message:
          'the name has more than 63 characters or a dot, so no rule could name this SecurityGroup: choose a short name of letters, digits and dashes, for example db',
      },
    ],
    fields: { spec: tree127 },
  },
  MirrorSession: { fields: { spec: tree132 } },
  LoadBalancerIPPool: { fields: { spec: tree133 } },
  ProviderNetwork: {
    rules: [
      {
        rule: "self.metadata.name.size() <= 63 && !self.metadata.name.contains('.')",
        message:
          'the name has more than 63 characters or a dot, so nothing could name this ProviderNetwork: choose a short name of letters, digits and dashes, for example ext',
      },
    ],
    fields: { spec: tree137 },
  },
  BGPPeer: { fields: { spec: tree146 } },
  FlowExport: { fields: { spec: tree149 } },
  NodeNetwork: { fields: { spec: tree157 } },
  NodeNames: { fields: { spec: tree158 } },
  NodeKey: {},
  NodeFlows: {},
  NetworkConfig: {
    rules: [
      {
        rule: "self.metadata.name == 'default'",
        message: 'the name of the only NetworkConfig is default: write metadata.name: default',
      },
    ],
    fields: { spec: tree170 },
  },
  Inspection: { fields: { spec: tree174 } },
};
