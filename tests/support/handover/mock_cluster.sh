# Mock commands of a cluster that refuse what Proxmox VE refuses. Each object is a file below $STATE:
#   guests/ID (TYPE NODE), running/ID, onboot/ID, pools/ID (POOL), jobs/ID-N (TARGET), ha/SID,
#   rules/NAME (TYPE NODES RESOURCES). A command that starts with $BROKEN fails; all changes are logged in $CALLS.
# Optional files: settings/ID (JSON), hastate/ID (a fixed state in HA), fails/ID (the task that fails: migrate, start or
# stop). As in Proxmox VE, pvesh succeeds although its task fails, and only queues a request for a VM in HA.
# queue/ID (AGE TASK TARGET) waits for 10 seconds and runs for $TASK_SECONDS. Only "sleep" moves the clock.
export LOCK_DIR=${CALLS%/*}
mock_error() { echo "$*" >&2; return 255; }
mock_accept() {
  [[ -z ${BROKEN:-} || $* != "$BROKEN"* ]] || mock_error "cluster not ready - no quorum?" || return
  [[ $2 == get ]] || echo "$*" >>"$CALLS"
}
mock_option() {
  local name=$1
  while (($#)); do [[ $1 == "--$name" ]] && echo "$2"; shift; done
}
mock_list() {
  local file a b c pool status hastate separator=
  echo "["
  for file in "$STATE/$1"/*; do
    [[ -e $file ]] || continue
    read -r a b c <"$file"
    file=${file##*/} pool=
    [[ -e $STATE/pools/$file ]] && read -r pool <"$STATE/pools/$file"
    case $1 in
    guests)
      # Only built-in commands, since a process for each VM would take most of a test's time.
      status=stopped hastate=
      [[ ! -e $STATE/running/$file ]] || status=running
      [[ ! -e $STATE/hastate/$file ]] || read -r hastate <"$STATE/hastate/$file"
      echo "$separator{\"vmid\":$file,\"type\":\"$a\",\"node\":\"$b\",\"name\":\"x\",\"status\":\"$status\"${hastate:+,\"hastate\":\"$hastate\"}${pool:+,\"pool\":\"$pool\"}}"
      ;;
    jobs) echo "$separator{\"id\":\"$file\",\"target\":\"$a\"${b:+,\"disable\":1}}" ;;
    ha) echo "$separator{\"sid\":\"$file\",\"state\":\"${a:-started}\"}" ;;
    rules) echo "$separator{\"rule\":\"$file\",\"resources\":\"$c\"}" ;;
    esac
    separator=,
  done
  echo "]"
}
mock_status() { [[ -e $STATE/running/$1 ]] && echo running || echo stopped; }
mock_task() {
  local type failing=
  [[ ! -e $STATE/fails/$1 ]] || failing=$(<"$STATE/fails/$1")
  [[ $failing != "$2" ]] || return 0
  read -r type _ <"$STATE/guests/$1"
  case $2 in
  start) : >"$STATE/running/$1" ;;
  stop) rm -f "$STATE/running/$1" ;;
  migrate)
    echo "$type $3" >"$STATE/guests/$1"
    [[ $type != lxc || $failing != start ]] || rm -f "$STATE/running/$1"
    ;;
  esac
}
mock_request() {
  if compgen -G "$STATE/ha/*:$1" >/dev/null; then echo "0 ${*:2}" >"$STATE/queue/$1"; else mock_task "$@"; fi
}
mock_fencing() { if [[ -e $STATE/fencing ]]; then cat "$STATE/fencing"; else echo armed; fi; }
sleep() {
  local file age task target
  echo "$1" >>"${CALLS%/*}/slept"
  case $(mock_fencing) in
  disarming) echo disarmed >"$STATE/fencing" ;;
  arming) rm "$STATE/fencing" ;;
  esac
  [[ $(mock_fencing) == armed ]] || return 0
  for file in "$STATE"/queue/*; do
    [[ -e $file ]] || continue
    read -r age task target <"$file"
    echo "$((age += $1)) $task $target" >"$file"
    ((age < 10 + ${TASK_SECONDS:-10})) || { rm "$file" && mock_task "${file##*/}" "$task" "$target"; }
  done
}
mock_ha_status() {
  local file id node state age task
  echo "fencing $(mock_fencing | sed s/^arming/disarmed/)"
  for file in "$STATE"/ha/*; do
    [[ -e $file ]] || continue
    id=${file##*:} age=0 task='' state=stopped
    [[ ! -e $STATE/running/$id ]] || state=started
    [[ ! -e $STATE/queue/$id ]] || read -r age task _ <"$STATE/queue/$id"
    [[ $task != start ]] || state=starting
    ((age < 10)) || [[ $task == start ]] || state=${task/stop/request_stop}
    node=
    read -r _ node <"$STATE/guests/$id"
    echo "service ${file##*/} ($node, $state)"
  done
}
pvesh() {
  mock_accept pvesh "$@" || return
  local node type id target
  IFS=/ read -r _ _ node type id _ <<<"$2"
  [[ -z $id || $2 != /nodes/* || $(<"$STATE/guests/$id") == "$type $node" ]] || mock_error "no such VM" || return
  case "$1 $2" in
  "get /cluster/resources") if [[ $4 == node ]]; then cat "$STATE/nodes"; else mock_list guests; fi ;;
  "get /storage") cat "$STATE/storages" ;;
  "get /cluster/replication") mock_list jobs ;;
  "get /cluster/ha/resources") mock_list ha ;;
  "get /cluster/ha/rules") mock_list rules ;;
  get*/status/current) echo "{\"status\":\"$(mock_status "$id")\"}" ;;
  get*/config) cat "$STATE/settings/$id" 2>/dev/null || { [[ -e $STATE/onboot/$id ]] && echo '{"onboot":1}' || echo '{}'; } ;;
  set*/config) : >"$STATE/onboot/$id" ;;
  create*/migrate) mock_request "$id" migrate "$(mock_option target "$@")" ;;
  create*/status/start) mock_request "$id" start ;;
  create*/stopall) for id in $(mock_option vms "$@" | tr , ' '); do mock_request "$id" stop; done ;;
  create*/status) mock_power_off "$node" ;;
  "create /cluster/replication")
    id=$(mock_option id "$@") target=$(mock_option target "$@")
    [[ -e $STATE/guests/${id%-*} && -n $(mock_option schedule "$@") ]] || mock_error "no such guest" || return
    [[ $(<"$STATE/guests/${id%-*}") != *" $target" ]] || mock_error "source and target are the same" || return
    [[ ! -e $STATE/jobs/$id ]] && ! grep -qsx "$target" "$STATE/jobs/${id%-*}"-* || mock_error "job exists" || return
    echo "$target" >"$STATE/jobs/$id"
    ;;
  *) mock_error "no such path" ;;
  esac
}
# The watchdog resets the last nodes of a cluster that has VMs in HA, even stopped ones.
mock_power_off() {
  ! compgen -G "$STATE/ha/*" >/dev/null || [[ $(mock_fencing) == disarmed ]] || echo "$1" >>"$STATE/reset"
}
poweroff() { mock_accept poweroff now && mock_power_off "$(hostname)"; }
hostname() { echo pve-01; }
ceph() { mock_accept ceph "$@"; }
timeout() { "${@:2}"; }
pvesm() { echo "guests rbd ${STORAGE:-active}"; }
pveum() {
  mock_accept pveum "$@" || return
  [[ -e $STATE/guests/$5 && ! -e $STATE/pools/$5 ]] || mock_error "VM $5 is missing or already in a pool" || return
  echo "$3" >"$STATE/pools/$5"
}
mock_rule() {
  local file=$STATE/rules/$3 nodes resources resource
  resources=$(mock_option resources "$@")
  if [[ $1 == add ]]; then
    [[ ! -e $file ]] || mock_error "rule $3 already defined" || return
    nodes=$(mock_option nodes "$@")
  else
    read -r _ nodes _ <"$file" || return
  fi
  for resource in ${resources//,/ }; do
    [[ -e $STATE/ha/$resource ]] || mock_error "cannot use unmanaged resource $resource" || return
  done
  [[ $2 == node-affinity || $resources == *,* ]] || mock_error "fewer than two resources" || return
  echo "$2 ${nodes:--} $resources" >"$file"
}
ha-manager() {
  [[ $1 != status ]] || { mock_ha_status; return; }
  mock_accept ha-manager "$@" || return
  case $1 in
  add)
    [[ $(<"$STATE/guests/${2#*:}") == "$([[ $2 == ct:* ]] && echo lxc || echo qemu) "* ]] || return 255
    [[ ! -e $STATE/ha/$2 ]] || mock_error "resource $2 already defined" || return
    : >"$STATE/ha/$2"
    [[ $(mock_option state "$@") == stopped ]] || : >"$STATE/running/${2#*:}"
    ;;
  remove) rm "$STATE/ha/$2" ;;
  crm-command)
    [[ $2 != disarm-ha ]] || echo disarming >"$STATE/fencing"
    [[ $2 != arm-ha || ! -e $STATE/fencing ]] || echo arming >"$STATE/fencing"
    ;;
  rules) mock_rule "${@:2}" ;;
  *) mock_error "unknown command" ;;
  esac
}
python3() { "$PYTHON" -S "$@"; }
export -f mock_error mock_accept mock_option mock_list mock_rule pvesh pveum ha-manager python3
export -f mock_status mock_task mock_request mock_fencing mock_ha_status mock_power_off
export -f sleep poweroff hostname ceph timeout pvesm
