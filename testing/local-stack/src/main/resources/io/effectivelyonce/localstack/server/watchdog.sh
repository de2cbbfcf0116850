# Reads "watch PID STARTED" and "forget PID" until its input ends, then kills the processes that are still watched, and their children.
# It also compares the start time, because the system reuses process ids.
trap '' HUP INT TERM
watched=''

look() {
    { read -r line < "/proc/$1/stat"; } 2>/dev/null || return 1
    set -- ${line##*) }
    parent=$2
    started=${20}
}

kill_tree() {
    # stop it first, so that it can't start another child in the meantime
    kill -s STOP "$1"
    for folder in /proc/[0-9]*; do
        if look "${folder#/proc/}" && [ "$parent" = "$1" ]; then
            kill_tree "${folder#/proc/}"
        fi
    done
    kill -s KILL "$1"
}

while read -r verb pid since; do
    case $verb in
        watch) watched="$watched $pid:$since" ;;
        forget)
            left=''
            for each in $watched; do
                [ "${each%%:*}" = "$pid" ] || left="$left $each"
            done
            watched=$left
            ;;
    esac
done

for each in $watched; do
    if look "${each%%:*}" && [ "$started" = "${each##*:}" ]; then
        kill_tree "${each%%:*}"
    fi
done
