source ../steps.sh

# 0.2 cannot decode the list that 0.1 has here, and does not start until somebody removes it.
set_status payments terdutalertsource/rotated '{retiring: null}'
start_operator

# It replaces every webhook key, and with each status that it writes, the fields that it does not know are pruned.
await terdutalertsources -A -l '!leaving' --for=jsonpath='{.status.retiring.id}'
settle terdut.ryuvia.com $terdut
stop_operator
