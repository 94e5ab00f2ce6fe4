/** Domain names as ClusterNetworkPolicies write them: `example.org`, or `*.example.org` for every name below that one. */

/** How many addresses of one name a node remembers. */
export const mostAddressesOfName = 1024;

/** The spelling under which a name is known: names are equal whatever their case, and with or without the trailing dot. */
export const canonicalName = (text: string): string => text.toLowerCase().replace(/\.$/, '');

/** Whether a name is meant by that of a policy, both in their canonical spelling. */
export const isMeant = (name: string, policyName: string): boolean =>
  policyName.startsWith('*.')
    ? name.length >= policyName.length && name.endsWith(policyName.slice(1))
    : name === policyName;
