/** What Helm prints after an installation or an upgrade. */
import { apiVersion, defaultName, systemNamespace } from '../../src/api/group.ts';
import { ovnNotes } from './chart-ovn.ts';
import { valueWarnings } from './chart-warnings.ts';
import { userspaceRisk } from './ovn-nodes.ts';

export const notes = `Subnetes {{ .Chart.AppVersion }} is installed. What next:
  kubectl -n ${systemNamespace} rollout status daemonset/agent
  kubectl get vpcs,vsub
{{- if and (or .Values.networkConfig .Values.ovn.databaseNodes .Values.ovn.databaseSelector) (not (.Capabilities.APIVersions.Has "${apiVersion}/NetworkConfig")) }}

A Job creates NetworkConfig ${defaultName}. If the agents do not become ready, see whether it was refused:
  kubectl -n ${systemNamespace} logs -l app.kubernetes.io/component=network-config
{{- end }}
{{- if or .Values.ovn.databaseNodes .Values.ovn.databaseSelector }}
${ovnNotes}
{{- if eq (toString .Values.ovn.datapath) "Userspace" }}

Warning: ${userspaceRisk}.
{{- end }}
{{- else }}

OVN without the patches of Subnetes has known faults. "subnetes status" names those of your version.
{{- end }}
{{- if not (or .Values.networkConfig .Values.ovn.databaseNodes .Values.ovn.databaseSelector) }}

No networkConfig was given, so the controller waits for NetworkConfig ${defaultName}, which says where OVN's databases are.
{{- end }}
${valueWarnings}
`;
