# Reads the structure of ZooKeeper's snapshots and transaction logs (FileSnap.java, SnapStream.java and FileTxnLog.java, 3.4 to 3.9).

# Runs the awk program $2 on the file $1, with the other arguments as options. The program calls `int32(offset)` with increasing
# offsets up to `size - 4`. Only those bytes are decoded from Base64, which is many times faster than od.
scan() {
  local file=$1 program=$2 size
  shift 2
  size=$(size_of "$file") || return
  awk -v size="$size" "$@" '
    # Any four bytes are within two groups of three bytes, which are eight digits.
    function int32(offset,    skipped, at, digits, value) {
      skipped = offset % 3
      at = (offset - skipped) / 3 * 4
      while (at + 8 > read) {
        tail = substr(line, length(line) - 7)
        if ((getline line) <= 0) exit 1
        start = read
        read += length(line)
      }
      digits = at < start ? substr(tail, at - start + 9) substr(line, 1, 8) : substr(line, at - start + 1, 8)
      value = (pair[substr(digits, 1, 2)] * 4096 + pair[substr(digits, 3, 2)]) * 4096 + pair[substr(digits, 5, 2)]
      return int((value * 4096 + pair[substr(digits, 7, 2)]) / shift[skipped]) % 4294967296
    }
    BEGIN {
      split("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/=", digit, "")
      for (i = 0; i < 65; i++) for (j = 0; j < 65; j++) pair[digit[i + 1] digit[j + 1]] = i % 64 * 64 + j % 64
      shift[0] = 65536; shift[1] = 256; shift[2] = 1
    }'"$program" < <(base64 -w 65536 "$file" 2>/dev/null)
}

# Prints a line for each complete record in the log $1: the offset of its end, and the epoch and the counter of its zxid.
#
# After a header of 16 bytes that begins with "ZKLG", each record has a checksum (8), a length (4), a transaction with its zxid at
# offset 12, and a "B". Zeros follow the last record.
#
# awk has to read the whole log, which takes longer than copying it. Perl skips the transactions, but not every host has it.
list_records() {
  if command -v perl >/dev/null; then list_records_with_perl "$1"; else list_records_with_awk "$1"; fi
}

list_records_with_awk() {
  scan "$1" '
    BEGIN {
      if (size >= 16 && int32(0) != 1514884167) exit 1
      for (end = 16; end + 45 <= size; end += 13 + bytes) {
        bytes = int32(end + 8)
        if (bytes < 32 || end + 13 + bytes > size) break
        epoch = int32(end + 24)
        counter = int32(end + 28)
        if (int32(end + 9 + bytes) % 256 != 66) break
        printf "%.0f %.0f %.0f\n", end + 13 + bytes, epoch, counter
      }
    }'
}

list_records_with_perl() {
  perl -e '
    sub bytes_at {
      my ($offset, $count, $found) = @_;
      exit 1 unless sysseek(STDIN, $offset, 0) && sysread(STDIN, $found, $count) == $count;
      return $found;
    }
    binmode STDIN;
    $size = -s STDIN;
    exit 1 if $size >= 16 && bytes_at(0, 4) ne "ZKLG";
    for ($end = 16; $end + 45 <= $size; $end += 13 + $bytes) {
      ($bytes, $epoch, $counter) = unpack "x8 N x12 N N", bytes_at($end, 32);
      last if $bytes < 32 || $end + 13 + $bytes > $size || bytes_at($end + 12 + $bytes, 1) ne "B";
      print $end + 13 + $bytes, " $epoch $counter\n";
    }' <"$1"
}

# Follows the log $1 from the zxid $2 up to the zxid $3, or to its last complete record if $3 is empty. Prints the number of bytes up
# to there, the epoch and the counter of the last zxid, and `gap` if the next record doesn't follow that zxid.
scan_log() {
  list_records "$1" | awk -v end=16 -v epoch=$(($2 >> 32)) -v counter=$(($2 & 0xffffffff)) \
    -v last_epoch=$((${3:--1} >> 32)) -v last_counter=$((${3:--1} & 0xffffffff)) '
    gap || epoch == last_epoch && counter == last_counter { next }
    $2 > epoch || $2 == epoch && $3 > counter {
      if ($2 == epoch ? $3 != counter + 1 : $3 > 1) { gap = "gap"; next }
      epoch = $2
      counter = $3
    }
    { end = $1 }
    END { printf "%.0f %.0f %.0f %s\n", end, epoch, counter, gap }'
}

# Whether the server has finished writing the snapshot with the name $1, which can be read at $2.
is_complete_snapshot() {
  case $1 in
    *.gz) gzip -t <"$2" 2>/dev/null ;;
    *.snappy) is_complete_snappy "$2" ;;
    # It ends with a checksum and the string "/".
    *) [[ $(tail -c 13 "$2" | od -An -tx1 | tr -d ' \n') == 00000000????????000000012f ]] ;;
  esac
}

# The format has no end mark, but only the last block holds less than 32 KB. A block begins with its length, and then the number of
# bytes that it holds as a varint.
is_complete_snappy() {
  scan "$1" '
    BEGIN {
      for (end = 16; end + 7 <= size; end += 4 + bytes) {
        bytes = int32(end)
        is_full = int32(end + 3) % 16777216 == 8421378 # 80 80 02
      }
      exit !(end > 16 && end == size && !is_full)
    }'
}

# Prints the zxid and the name of each file of the kind $2 (`snapshot` or `log`) in the directory $1, oldest first.
list_by_zxid() {
  local file pattern="/($2\\.([0-9a-f]{1,16})(\\.gz|\\.snappy)?)\$"
  for file in "$1/$2".*; do
    if [[ $file =~ $pattern ]]; then echo "$((16#${BASH_REMATCH[2]})) ${BASH_REMATCH[1]}"; fi
  done | sort -n
}

hex() {
  printf 0x%x "$1"
}
