#!/bin/bash
# Mock commands for two sites; each is a link to this file. A site's state is a folder below $ROOT, and ssh switches
# to the source's. Output and errors follow qemu-server, pve-container, pve-storage, pve-zsync and OpenZFS.
# rbd is not mocked. A file $ROOT/faults holds patterns of calls that fail; "hook" runs before each call.
# A call that matches a pattern in $ROOT/failing-tasks succeeds, but its task has no effect. A guest with the file ha-ID
# is in HA, which only queues a request there. It takes one step at each call of "ha-manager status".
program=${0##*/} site=$ROOT/$SITE
call="$SITE $program $*"
die() { echo "$*" >&2; exit 255; }
[[ $program =~ ^(hostname|sleep|ssh)$ ]] || echo "$call" >>"$ROOT/calls"
# shellcheck source=/dev/null
[[ ! -f $ROOT/hook ]] || source "$ROOT/hook"
[[ ! -s $ROOT/faults ]] || ! grep -qEf "$ROOT/faults" <<<"$call" || die "injected fault: $call"

hostname() { echo "$NODE"; }

ssh() {
  while [[ $1 == -* ]]; do [[ $1 == -o ]] && shift; shift; done
  [[ ! -e $ROOT/line-down ]] || die "ssh: connect to host ${1#*@} port 22: Connection timed out"
  shift
  [[ $1 != -- ]] || shift
  SITE=source CEPH_CONF=${SOURCE_CEPH_CONF:-} exec bash -c "${*//\/etc\/pve/$ROOT/source}"
}

guest() {
  local config=$site/local/$1/$3.conf running=$site/running-$3 lock
  [[ -f $config ]] || die "Configuration file 'nodes/$NODE/$1/$3.conf' does not exist"
  lock=$(sed -n '/^\[/q; s/^lock: //p' "$config")
  [[ -z $lock || $2 == status || $2 == unlock ]] || die "VM is locked ($lock)"
  if [[ $2 =~ ^(start|stop|shutdown)$ ]]; then
    local task=$2
    [[ ! -s $ROOT/failing-tasks ]] || ! grep -qEf "$ROOT/failing-tasks" <<<"$call" || task=failed
    [[ ! -e $site/ha-$3 ]] || { echo "0 $2 $task" >"$site/ha-$3"; return; }
    [[ $task != failed ]] || return 0
  fi
  case $2 in
  status) [[ -e $running ]] && echo "status: running" || echo "status: stopped" ;;
  start) [[ ! -e $running ]] || die "VM $3 already running"; touch "$running" ;;
  stop | shutdown) rm -f "$running" ;;
  set) sed -i -e "1i ${4#--}: $5" -e "/^${4#--}:/d" "$config" ;;
  unlock) [[ -n $lock || $1 != lxc ]] || die "no lock found trying to remove any lock"; sed -i /^lock/d "$config" ;;
  destroy) [[ ! -e $running ]] || die "VM $3 is running - destroy failed"; rm "$config" ;;
  esac
}

ha-manager() {
  local file id step request task state kind
  for file in "$site"/ha-*; do
    [[ -e $file ]] || continue
    id=${file##*-} kind=vm
    [[ ! -e $site/local/lxc/$id.conf ]] || kind=ct
    read -r step request task <"$file"
    if [[ $step == 2 ]]; then
      request=''
      : >"$file"
      case $task in
      start) touch "$site/running-$id" ;;
      stop | shutdown) rm -f "$site/running-$id" ;;
      esac
    fi
    [[ -e $site/running-$id ]] && state=started || state=stopped
    [[ -z $request ]] || echo "$((step + 1)) $request $task" >"$file"
    [[ -z $request || $step == 0 ]] || state=request_stop
    [[ $request != start ]] || state=starting
    echo "service $kind:$id ($NODE, $state)"
  done
}

qm() { guest qemu-server "$@"; }
pct() { if [[ $1 == restore ]]; then restore lxc "$3" "$2" "${@:4}"; else guest lxc "$@"; fi; }
qmrestore() { restore qemu-server "$@"; }
pvesh() { [[ -e $site/running-$(cut -d/ -f5 <<<"$2") ]] && echo '{"status":"running"}' || echo '{"status":"stopped"}'; }

# A dataset is a folder with the file "data" and the list "snapshots": NAME CREATION GUID DATA.
zfs() {
  local target=${!#} name created guid data
  local folder=$site/disks/${target%@*}
  [[ -d $folder || $1 == rec* ]] || die "cannot open '${target%@*}': dataset does not exist"
  case $1 in
  list)
    [[ $target != *@* ]] || grep -q "^${target#*@} " "$folder/snapshots" || die "cannot open '$target': dataset does not exist"
    [[ $* == *"-S creation"* ]] && { tac "$folder/snapshots" | sed "s| .*||; s|^|$target@|"; return; }
    while read -r name created guid _; do printf '%s@%s\t%s\t%s\n' "$target" "$name" "$created" "$guid"; done <"$folder/snapshots" ;;
  snapshot)
    ! grep -qs "^${target#*@} " "$folder/snapshots" || die "cannot create snapshot '$target': dataset already exists"
    echo "${target#*@} $(date +%s) $SRANDOM $(<"$folder/data")" >>"$folder/snapshots" ;;
  destroy) sed -i "/^${target#*@} /d" "$folder/snapshots" ;;
  send)
    [[ $* =~ -i\ [^@]*@([^ ]+) ]] && grep "^${BASH_REMATCH[1]} " "$folder/snapshots" || echo full
    grep "^${target#*@} " "$folder/snapshots" ;;
  rec*)
    { read -r base && read -r name created guid data; } || die "cannot receive: failed to read from stream"
    if [[ $base == full ]]; then
      [[ ! -s $folder/snapshots ]] || die "cannot receive new filesystem stream: destination has snapshots"
      mkdir -p "$folder"
    else
      grep -qsxF "$base" "$folder/snapshots" ||
        die "cannot receive incremental stream: most recent snapshot of $target does not match incremental source"
      sed -i "/^$base\$/q" "$folder/snapshots"
    fi
    echo "$name $created $guid $data" >>"$folder/snapshots"
    echo "$data" >"$folder/data" ;;
  esac
}

# sync --source HOST:DATASET --dest PARENT: the copy is named after the last part of the dataset.
pve-zsync() {
  local original=${3#*:} copy=$5/${3##*/} snapshot base
  snapshot=$original@rep_standby_$(date +%F_%T)
  base=$(tail -n1 "$site/disks/$copy/snapshots" 2>/dev/null | cut -d' ' -f1)
  command ssh host zfs snapshot "$snapshot" </dev/null &&
    command ssh host zfs send ${base:+-i "$original@$base"} "$snapshot" </dev/null | command zfs recv -F "$copy"
}

# A backup is a folder with the settings and the data of the disks. The source's arrive in backups/from by a sync job.
pvesm() {
  local folder=$ROOT/backups/${2%%-*} path
  case $1 in
  path) echo "$site/iso/${2##*/}" ;;
  list)
    echo "Volid                                        Format  Type          Size VMID"
    for path in "$folder"/*/"$4"/*; do
      [[ ! -d $path ]] || echo "$2:backup/${path#"$folder"/} pbs-vm  backup 34359739242 $4"
    done ;;
  extractconfig) cat "$folder/${2#*:backup/}/settings" || die "unable to load blob 'index.json.blob'" ;;
  esac
}

volumes() { sed '/^\[/,$d' "$1" | grep -v backup=0 | grep -oP '^\w+: \K\w+:(vm|subvol)-\d+-disk-\d+'; }

vzdump() {
  local config=("$site"/local/*/"$1".conf) kind=vm folder volume
  ! grep -q ^lock "${config[0]}" || die "VM is locked"
  [[ ${config[0]} != */lxc/* ]] || kind=ct
  folder=$ROOT/backups/$([[ $SITE == source ]] && echo source || echo back)/$kind/$1/$(date -u +%FT%TZ)
  mkdir -p "$folder"
  sed '/^\[/,$d; /^parent/d' "${config[0]}" >"$folder/settings"
  for volume in $(volumes "${config[0]}"); do cp "$site/disks/${volume/://}/data" "$folder/$volume"; done
}

# KIND BACKUP ID [--storage NAME] [--force 1]
restore() {
  local folder=$ROOT/backups/${2%%-*}/${2#*:backup/} config=$site/local/$1/$3.conf storage='' volume target
  [[ ! -f $config || $* == *--force* ]] || die "unable to restore VM $3 - VM $3 already exists"
  ! grep -qs ^lock "$config" || die "VM is locked"
  [[ ${4:-} != --storage ]] || storage=$5
  cp "$folder/settings" "$config"
  for volume in $(volumes "$config"); do
    target=${storage:-${volume%:*}}:${volume#*:}
    mkdir -p "$site/disks/${target/://}"
    cp "$folder/$volume" "$site/disks/${target/://}/data"
    sed -i "s/$volume/$target/" "$config"
  done
}

"$program" "$@"
