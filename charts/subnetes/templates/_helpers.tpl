{{- define "subnetes.expressions" }}
{{- $all := list }}
{{- range splitList "," . }}
{{- $parts := splitList "=" . }}
{{- if rest $parts }}
{{- $all = append $all (dict "key" (first $parts) "operator" "In" "values" (rest $parts)) }}
{{- else }}
{{- $all = append $all (dict "key" . "operator" "Exists") }}
{{- end }}
{{- end }}
{{- toYaml $all }}
{{- end }}

{{- define "subnetes.resources" }}
{{- $resources := deepCopy (.resources | default dict) }}
{{- if and (eq (.Values.role | default (.Values.networkConfig | default dict).role | toString | title) "Secondary") (not ($resources.limits | default dict).memory) }}
{{- $request := ($resources.requests | default dict).memory | default "0" }}
{{- $text := toString $request | trim }}
{{- $number := regexFind "^[+]?([0-9]+[.]?[0-9]*|[.][0-9]+)([eE][-+]?[0-9]{1,2}$)?" $text }}
{{- $bytes := mulf $number (get (fromJson "{\"n\":1e-9,\"u\":0.000001,\"m\":0.001,\"\":1,\"k\":1000,\"M\":1000000,\"G\":1000000000,\"T\":1000000000000,\"P\":1000000000000000,\"E\":1000000000000000000,\"Ki\":1024,\"Mi\":1048576,\"Gi\":1073741824,\"Ti\":1099511627776,\"Pi\":1125899906842624,\"Ei\":1152921504606847000}") (trimPrefix $number $text)) }}
{{- $limit := divf (mulf $bytes 4) 1048576 | ceil | max 1024 }}
{{- $_ := set $resources "requests" (set ($resources.requests | default dict) "memory" $request) }}
{{- $_ := set $resources "limits" (set ($resources.limits | default dict) "memory" (printf "%dMi" $limit)) }}
{{- end }}
{{- toYaml $resources }}
{{- end }}
