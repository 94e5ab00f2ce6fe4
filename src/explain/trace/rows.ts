/** The rows of OVN_Northbound that explain a trace, by what ovn-trace prints of them. */

/** An ACL. */
export interface AclRow {
  /** `NetworkPolicy/shop/db-only`, for example. */
  readonly owner: string;
  readonly match: string;
  readonly priority: number;
  readonly action: string;
  readonly labels: ReadonlyMap<string, string>;
}

/** What a translation of a trace looks up. */
export interface Rows {
  readonly acls: readonly AclRow[];
  /** `Logical_Switch.name` or `Logical_Router.name` of a UUID. */
  datapath(uuid: string): string | undefined;
}

/** ovn-northd adds this to the priority of each ACL (`OVN_ACL_PRI_OFFSET`). */
const priorityOffset = 1000;

/** The ACLs behind a flow of ovn-northd, which has their match in parentheses at its end. */
export const aclsBehind = (
  { acls }: Rows,
  flow: { readonly match: string; readonly priority: number },
): readonly AclRow[] =>
  acls.filter(
    ({ match, priority }) => flow.priority === priority + priorityOffset && flow.match.endsWith(`(${match})`),
  );
