
# Each key is the file keys/SECRET/VARIABLE. The snapshot holds their manifests, so that kubectl can apply it directly.
for key in keys/*/*; do
	secret=${key#keys/}
	value=$(base64 <"$key") || exit
	printf -- '---\napiVersion: v1\nkind: Secret\nmetadata: {name: "%s"}\ndata: {"%s": "%s"}\n' \
		"${secret%/*}" "${key##*/}" "$(echo "$value" | tr -d '\n')" || exit
done >data/keys.yaml
