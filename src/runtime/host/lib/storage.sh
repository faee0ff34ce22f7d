# Determines whether files survive a reboot. POSIX sh; this file only defines functions, and requires mounts.sh.

# volatile_storage PATH
#
#   0   a reboot erases PATH, which doesn't have to exist; prints the reason
#   1   PATH is on a disk or a network share
#   2   unknown; prints the reason
volatile_storage() (
  path=$(timeout 30 readlink -m -- "$1") || { echo "can't resolve the symbolic links in $1"; return 2; }
  mount=$(mount_holding "$path") || { echo "can't read /proc/self/mountinfo"; return 2; }
  type=${mount%% *} point=${mount#* }
  case $type in tmpfs | ramfs | devtmpfs | rootfs | hugetlbfs) echo "$point is in memory ($type)"; return 0 ;; esac
  if emptied=$(emptied_at_boot "$path" "$point"); then echo "systemd-tmpfiles empties $emptied at boot"; return 0; fi
  case $type in
    nfs* | cifs | smb3 | ceph | lustre | gpfs | zfs | 9p | virtiofs | vboxsf) return 1 ;;
    fuse.glusterfs | fuse.ceph* | fuse.sshfs | fuse.s3fs | fuse.gcsfuse | fuse.rclone) return 1 ;;
    overlay | fuse.fuse-overlayfs)
      upper=$(mount_field "$point" upperdir)
      if [ -d "$upper" ] && [ "$(mount_holding "$upper")" != "$mount" ]; then volatile_storage "$upper"; return; fi
      # Like the disk of a virtual machine, the root of a container is stored outside it, and outlives its reboot.
      if [ "$point" = / ] && is_container; then return 1; fi
      ;;
  esac
  # Btrfs reports the number of a virtual device, so its source has to be used.
  source=$(readlink -m -- "/$(mount_field "$point" source)")
  for device in "/sys/dev/block/$(mount_field "$point" number)" "/sys/class/block/${source#/dev/}"; do
    if [ -e "$device/dev" ]; then volatile_device "$device"; return; fi
  done
  echo "the storage behind $point ($type) can't be identified"
  return 2
)

# The same for a block device in /sys. It follows partitions, loop devices, LVM and RAID to the underlying devices.
volatile_device() (
  device=$(readlink -f -- "$1") result=1
  [ ! -e "$device/partition" ] || device=${device%/*}
  case ${device##*/} in zram* | ram*) echo "/dev/${device##*/} is in memory"; return 0 ;; esac
  if [ -e "$device/loop/backing_file" ]; then
    file=$(cat "$device/loop/backing_file")
    [ -f "$file" ] || { echo "the file behind /dev/${device##*/} can't be found"; return 2; }
    volatile_storage "$file"
    return
  fi
  for below in "$device"/slaves/*; do
    [ -e "$below" ] || continue
    reason=$(volatile_device "$below")
    case $? in
      0) echo "$reason"; return 0 ;;
      2) result=2 unknown=$reason ;;
    esac
  done
  [ $result = 1 ] || echo "$unknown"
  return $result
)

# Prints the `number`, the `source`, the `upperdir` or the `options` of the last mount at $1, which hides the others.
mount_field() {
  MOUNT_PATH=$1 awk -v name="$2" '
    { point = $5; gsub(/\\040/, " ", point) }
    point == ENVIRON["MOUNT_PATH"] {
      field["number"] = $3
      field["source"] = $(NF - 1)
      field["options"] = $6 "," $NF
      field["upperdir"] = match($NF, /upperdir=[^,]*/) ? substr($NF, RSTART + 9, RLENGTH - 9) : ""
    }
    END { gsub(/\\040/, " ", field[name]); print field[name] }
  ' /proc/self/mountinfo
}

# Prints the directory at or above $1 that a `D` line empties, such as /tmp on Debian 12. That stops at the mount point $2.
emptied_at_boot() {
  systemd-tmpfiles --cat-config 2>/dev/null | DIRECTORY=$1/ MOUNT_PATH=$2 awk '
    $1 !~ /^[dDvqQ]/ || seen[$2]++ { next }
    $1 ~ /^D/ && index(ENVIRON["DIRECTORY"], $2 "/") == 1 && length($2) >= length(ENVIRON["MOUNT_PATH"]) { found = $2 }
    END { print found; exit found == "" }
  '
}

is_container() {
  [ -e /run/systemd/container ] || [ -e /run/host/container-manager ] || [ -e /.dockerenv ] || [ -e /run/.containerenv ]
}
