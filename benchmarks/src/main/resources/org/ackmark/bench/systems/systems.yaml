# The durability settings of common systems in Ackmark's terms: the data behind `ackmark explain` and `ackmark check`.
# benchmarks/docs/system-files.md says what each key means.

systems:

- name: PostgreSQL
  aliases: [postgres, pg]
  version: documentation of 15.20; defaults and the sync of a commit are the same in 18.6
  source: Debian postgresql-doc-15 15.20; postgresql.conf.sample and strace of 18.6 from conda-forge; postgres/postgres
    src/backend/utils/misc/guc_parameters.dat @1d92e0c2cc47
  configure: {in: postgresql.conf, line: '{name} = {value}'}
  writes: {size: 8KiB, file: overwritten, source: 'doc 15.20: runtime-config-wal (wal_init_zero, wal_recycle), runtime-config-preset
      (wal_block_size)'}
  settings:
  - set: {synchronous_commit: 'on'}
    also: [synchronous_commit=true, fsync=on, full_page_writes=on, wal_sync_method=fdatasync]
    default: true
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    variant: group
    note: The acknowledgement waits until the log is flushed; backends that wait share one flush.
    source: 'doc 15.20: runtime-config-wal'
  - set: {synchronous_commit: 'off'}
    also: [synchronous_commit=false]
    policy: interval
    sync: fdatasync
    loses: {process: 600ms, os: 600ms, power: 600ms}
    nearest: async
    note: The commit is acknowledged while its record may still be in shared memory, so a server crash can also lose it.
      This is weaker than Ackmark's async variant. The loss window is 3 x wal_writer_delay. The database stays
      consistent. Can be set per transaction.
    source: 'doc 15.20: runtime-config-wal, wal-async-commit'
  - set: {synchronous_commit: 'on', synchronous_standby_names: one standby}
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    copies: {n: 2, w: 2, level: synced}
    variant: group
    note: Also waits until the standby has flushed.
    source: 'doc 15.20: runtime-config-wal'
    lines: [synchronous_commit = on, 'synchronous_standby_names = ''standby1'' # its application_name']
  - set: {synchronous_commit: remote_apply, synchronous_standby_names: one standby}
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    copies: {n: 2, w: 2, level: synced}
    variant: group
    note: Like synchronous_commit=on, but also waits until the standby has replayed the commit, so reads on the standby
      see it.
    source: 'doc 15.20: runtime-config-wal'
    lines: [synchronous_commit = remote_apply, 'synchronous_standby_names = ''standby1'' # its application_name']
  - set: {synchronous_commit: remote_write, synchronous_standby_names: one standby}
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    copies: {n: 2, w: 2, level: written}
    variant: group
    note: The commit is flushed on the primary but only written on the standby. It is lost if the primary is lost and
      the standby's OS crashes.
    source: 'doc 15.20: runtime-config-wal'
    lines: [synchronous_commit = remote_write, 'synchronous_standby_names = ''standby1'' # its application_name']
  - set: {synchronous_commit: local, synchronous_standby_names: one standby}
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    copies: {n: 2, w: 1, level: synced}
    variant: group
    note: Does not wait for the standby, so a failover may lose the commit.
    source: 'doc 15.20: runtime-config-wal'
    lines: [synchronous_commit = local, 'synchronous_standby_names = ''standby1'' # its application_name']
  - set: {fsync: 'off'}
    also: [fsync=false]
    damages: true
    policy: never
    sync: none
    loses: {process: none, os: writeback, power: writeback}
    nearest: buffered
    note: Also removes write ordering between the log and data files. An OS crash may corrupt the cluster beyond repair,
      as well as lose recent commits.
    source: 'doc 15.20: runtime-config-wal'
  - set: {full_page_writes: 'off'}
    damages: true
    policy: group
    sync: fdatasync
    loses: {process: none, os: 'any page, by tearing it', power: 'any page, by tearing it'}
    nearest: group
    note: A page half written at the crash cannot be rebuilt from the log. Safe only where the file system never tears
      an 8 KiB write.
    source: 'doc 15.20: runtime-config-wal'
  - set: {wal_sync_method: open_datasync}
    also: [wal_sync_method=open_sync]
    policy: group
    sync: O_DSYNC
    loses: {process: none, os: none, power: none}
    nearest: dsync
    note: The default except on Linux and FreeBSD, which default to fdatasync. Ackmark's dsync variant uses the same
      call, without group commit. open_sync is the same with O_SYNC.
    source: 'doc 15.20: runtime-config-wal'
  - set: {wal_sync_method: fsync}
    policy: group
    sync: fsync
    loses: {process: none, os: none, power: none}
    nearest: group
    note: With one writer, comparable to Ackmark's sync-full variant.
    source: 'doc 15.20: runtime-config-wal'
  - set: {CREATE UNLOGGED TABLE: per table}
    policy: never
    sync: none
    loses: {process: all, os: all, power: all}
    nearest: memory
    note: Emptied after any crash; survives only a clean shutdown.
    source: 'doc 15.20: sql-createtable'
    lines: none
  grouping:
  - text: 'commit_delay = 0 (microseconds): delay before a flush, so that other commits can join it.'
    source: 'doc 15.20: runtime-config-wal'
  - text: 'commit_siblings = 5: minimum number of open transactions for the delay to apply.'
    source: 'doc 15.20: runtime-config-wal'
  - text: 'wal_writer_delay = 200ms: interval for commits with synchronous_commit=off.'
    source: 'doc 15.20: runtime-config-wal'
  - text: 'wal_writer_flush_after = 1MB: volume that makes the log writer flush sooner.'
    source: 'doc 15.20: runtime-config-wal'
  traps:
  - text: 'macOS: the default there (open_datasync) leaves data in the drive cache; only wal_sync_method=fsync_writethrough
      empties it.'
    source: 'doc 15.20: wal-reliability, runtime-config-wal'
  - text: A commit may wait for ever when fewer synchronous standbys are connected than it asks for.
    source: 'doc 15.20: warm-standby'
  - text: data_sync_retry=on goes on after a failed sync of a data file, although the kernel may have dropped the pages;
      the default (off) panics and replays the log.
    source: 'doc 15.20: runtime-config-error-handling'
  - text: The manual of 15 says that open_* methods use O_DIRECT; the code of that time does so only with wal_level=minimal,
      newer code only with the developer option debug_io_direct=wal.
    source: get_sync_bit() in copies of xlog.c; guc_parameters.dat
    evidence: derived

- name: MySQL
  aliases: [innodb, mysql/innodb]
  version: source at 312d9ed741ee (newer than 9.0); defaults and syncs for each commit were seen with 9.6.0
  source: mysql/mysql-server storage/innobase/handler/ha_innodb.cc @312d9ed741ee, sql/sys_vars.cc @312d9ed741ee;
    mysqld --verbose --help and strace of 9.6.0 from conda-forge
  configure: {in: 'my.cnf, section [mysqld]', line: '{name} = {value}'}
  writes: {size: 4KiB, file: overwritten, evidence: unverified}
  settings:
  - set: {innodb_flush_log_at_trx_commit: '1', sync_binlog: '1'}
    default: true
    policy: group
    sync: fdatasync
    syncs: 2
    loses: {process: none, os: none, power: none}
    variant: group
    note: 'Two syncs for each group: redo log, then binary log. Before 8.4 the redo log used fsync (innodb_use_fdatasync
      was OFF).'
    source: storage/innobase/handler/ha_innodb.cc @312d9ed741ee; sql/sys_vars.cc @312d9ed741ee; variables of 8.0.42 and
      8.4.7 compared
  - set: {innodb_flush_log_at_trx_commit: '1', sync_binlog: '0'}
    policy: group
    sync: fdatasync
    loses: {process: none, os: the newest groups, power: the newest groups}
    nearest: group
    note: With the binary log on, only the prepare record is flushed before the acknowledgement. If the OS then loses
      the binary log, recovery rolls the transaction back. The risk lasts until the next redo flush; that interval is
      not documented.
    source: trx_commit_in_memory() in storage/innobase/trx/trx0trx.cc; flush stage in sql/binlog.cc (copies of 8.x)
    evidence: derived
  - set: {innodb_flush_log_at_trx_commit: '1', sync_binlog: N (N > 1)}
    policy: group
    sync: fdatasync
    loses: {process: none, os: N-1 groups, power: N-1 groups}
    nearest: group
    note: Commits not yet synced to the binary log have the same risk as with sync_binlog=0.
    source: sql/sys_vars.cc @312d9ed741ee; trx_commit_in_memory() in storage/innobase/trx/trx0trx.cc; flush stage in sql/binlog.cc
      (copies of 8.x)
    evidence: derived
    lines: [innodb_flush_log_at_trx_commit = 1, 'sync_binlog = 100 # N']
  - set: {innodb_flush_log_at_trx_commit: '2', sync_binlog: '1'}
    policy: group
    sync: fdatasync
    loses: {process: none, os: 1s, power: 1s}
    nearest: group
    note: The result of setting only innodb_flush_log_at_trx_commit=2. The binary log is on and sync_binlog is 1 by
      default, so each group still waits for one sync (100 commits, 100 syncs in 9.6.0). The tables may lose commits
      that the binary log has.
    source: storage/innobase/handler/ha_innodb.cc @312d9ed741ee; sql/sys_vars.cc @312d9ed741ee
    evidence: derived
  - set: {innodb_flush_log_at_trx_commit: '2', sync_binlog: '0'}
    policy: interval
    sync: fdatasync
    loses: {process: none, os: 1s, power: 1s}
    variant: async
    note: Written at each commit, synced each innodb_flush_log_at_timeout. The interval is not guaranteed under load. The
      binary log is never synced, so it may lose more than the tables.
    source: storage/innobase/handler/ha_innodb.cc @312d9ed741ee; sql/sys_vars.cc @312d9ed741ee
  - set: {innodb_flush_log_at_trx_commit: '0', sync_binlog: '1'}
    policy: group
    sync: fdatasync
    loses: {process: 1s, os: 1s, power: 1s}
    nearest: group
    note: The result of setting only innodb_flush_log_at_trx_commit=0. Each group still waits for the binary log sync.
    source: storage/innobase/handler/ha_innodb.cc @312d9ed741ee; sql/sys_vars.cc @312d9ed741ee
    evidence: derived
  - set: {innodb_flush_log_at_trx_commit: '0', sync_binlog: '0'}
    policy: interval
    sync: fdatasync
    loses: {process: 1s, os: 1s, power: 1s}
    nearest: async
    note: 'No redo log is written at commit: a kill of mysqld loses up to a second too.'
    source: storage/innobase/handler/ha_innodb.cc @312d9ed741ee; sql/sys_vars.cc @312d9ed741ee
  - set: {skip-log-bin: 'on', innodb_flush_log_at_trx_commit: '1'}
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    variant: group
    note: Without a binary log, each commit group needs only one sync.
    source: storage/innobase/handler/ha_innodb.cc @312d9ed741ee
    evidence: derived
    lines: [skip-log-bin, innodb_flush_log_at_trx_commit = 1]
  - set: {rpl_semi_sync_source_enabled: 'ON'}
    policy: group
    sync: fdatasync
    syncs: 2
    loses: {process: none, os: none, power: none}
    copies: {n: 2, w: 2, level: written}
    variant: group
    note: One replica has the events in its relay log, which it syncs only every 10,000 events (sync_relay_log).
    source: plugin/semisync/semisync_source_plugin.cc (copies of 8.4); sql/sys_vars.cc @312d9ed741ee
    evidence: derived
  grouping:
  - text: 'binlog_group_commit_sync_delay = 0 (microseconds, at most 1,000,000): wait before the binary log is synced.'
    source: mysql-test/suite/sys_vars/r/binlog_group_commit_sync_delay_basic.result
  - text: 'binlog_group_commit_sync_no_delay_count = 0: transactions that end the wait early.'
    source: mysql-test/suite/sys_vars/r/binlog_group_commit_sync_no_delay_count_basic.result
  - text: 'innodb_flush_log_at_timeout = 1 (seconds, 0 to 2700): interval for the values 0 and 2.'
    source: storage/innobase/handler/ha_innodb.cc @312d9ed741ee
  traps:
  - text: Setting only one of the two sync options to 1 is not enough. A transaction's survival depends on the binary
      log, not only on the redo log.
    source: trx_commit_in_memory() in storage/innobase/trx/trx0trx.cc; flush stage in sql/binlog.cc (copies of 8.x)
    evidence: derived
  - text: Semi-synchronous replication turns itself off after rpl_semi_sync_source_timeout (10 s) without an answer; the
      client is not told.
    source: plugin/semisync/semisync_source_plugin.cc (copies of 8.4)
  - text: innodb_doublewrite=OFF leaves torn pages after an OS crash unless the file system writes whole pages.
    source: mariadb-docs innodb-system-variables.md (same design; not read in MySQL)
    evidence: unverified

- name: MariaDB
  aliases: [mariadb server]
  version: documentation of 2026-08-22 (up to 13.0)
  source: mariadb-corporation/mariadb-docs @97b0d93e2
  configure: {in: 'my.cnf, section [mariadb]', line: '{name} = {value}'}
  writes: {size: 4KiB, file: overwritten, evidence: unverified}
  settings:
  - set: {innodb_flush_log_at_trx_commit: '1', log_bin: 'OFF'}
    default: true
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    variant: group
    note: One sync for each group. Since 10.8 the redo log is opened without the page cache on Linux. That the call is
      fdatasync was not checked.
    source: server/server-usage/storage-engines/innodb/innodb-system-variables.md; replication-and-binary-log-system-variables.md
    lines: [innodb_flush_log_at_trx_commit = 1]
  - set: {innodb_flush_log_at_trx_commit: '1', sync_binlog: '0', log_bin: 'ON'}
    policy: group
    sync: fdatasync
    loses: {process: none, os: the newest groups, power: the newest groups}
    nearest: group
    note: The result of only enabling the binary log. sync_binlog defaults to 0, so an OS crash may lose commits, even
      in InnoDB tables.
    source: binary-log-group-commit-and-innodb-flushing-performance.md
    lines: [log_bin, innodb_flush_log_at_trx_commit = 1, sync_binlog = 0]
  - set: {innodb_flush_log_at_trx_commit: '1', sync_binlog: '1', log_bin: 'ON'}
    policy: group
    sync: fdatasync
    syncs: 2
    loses: {process: none, os: none, power: none}
    variant: group
    note: The setting for a primary.
    source: binary-log-group-commit-and-innodb-flushing-performance.md
    lines: [log_bin, innodb_flush_log_at_trx_commit = 1, sync_binlog = 1]
  - set: {innodb_flush_log_at_trx_commit: '3', sync_binlog: '0', log_bin: 'ON'}
    policy: group
    sync: fdatasync
    syncs: 2
    loses: {process: none, os: none, power: none}
    variant: group
    note: 'Tables are safe, the binary log is not: replicas and point-in-time recovery may miss commits.'
    source: binary-log-group-commit-and-innodb-flushing-performance.md
    lines: [log_bin, innodb_flush_log_at_trx_commit = 3, sync_binlog = 0]
  - set: {innodb_flush_log_at_trx_commit: '2'}
    policy: interval
    sync: fdatasync
    loses: {process: none, os: 1s, power: 1s}
    variant: async
    note: Synced each innodb_flush_log_at_timeout.
    source: server/server-usage/storage-engines/innodb/innodb-system-variables.md
  - set: {innodb_flush_log_at_trx_commit: '0'}
    policy: interval
    sync: fdatasync
    loses: {process: 1s, os: 1s, power: 1s}
    nearest: async
    note: The log is written only once a second, so killing the server also loses commits.
    source: server/server-usage/storage-engines/innodb/innodb-system-variables.md
  - set: {binlog_storage_engine: innodb (12.3 and later)}
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    variant: group
    note: 'Binary log inside the redo log: one sync, sync_binlog is ignored, and both stay consistent at 0 and 2.'
    source: innodb-based-binary-log.md
    lines: [log_bin, binlog_storage_engine = innodb]
  - set: {innodb_log_file_write_through: ON (11.0 and later)}
    policy: group
    sync: O_DIRECT|O_DSYNC
    loses: {process: none, os: none, power: none}
    nearest: group-direct
    note: One write without a separate sync, which helps on devices with FUA. The source does not say that commit groups
      overlap.
    source: server/server-usage/storage-engines/innodb/innodb-system-variables.md
    lines: [innodb_log_file_write_through = ON]
  - set: {rpl_semi_sync_master_enabled: 'ON'}
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    copies: {n: 2, w: 2, level: written}
    variant: group
    note: Waits for one replica, by default after the commit is already visible (AFTER_COMMIT).
    source: semisynchronous-replication.md
    evidence: derived
  grouping:
  - text: 'binlog_commit_wait_count = 0 (no wait): transactions to gather.'
    source: replication-and-binary-log-system-variables.md
  - text: 'binlog_commit_wait_usec = 100000: longest wait, if the count is not 0.'
    source: replication-and-binary-log-system-variables.md
  - text: 'innodb_flush_log_at_timeout = 1 (seconds, 0 to 2700): interval for the values 0 and 2.'
    source: server/server-usage/storage-engines/innodb/innodb-system-variables.md
  traps:
  - text: 'The default differs from MySQL: sync_binlog is 0 in MariaDB and 1 in MySQL.'
    source: replication-and-binary-log-system-variables.md
  - text: Semi-synchronous replication becomes asynchronous after 10 s without an answer.
    source: semisynchronous-replication.md
  - text: 'SET GLOBAL innodb_log_file_buffering or ..._write_through is ignored silently while the log is being resized:
      read the value back.'
    source: server/server-usage/storage-engines/innodb/innodb-system-variables.md

- name: SQLite
  aliases: [sqlite3]
  version: documentation of 3.40.1; defaults and the number of syncs are the same in 3.53.4
  source: Debian sqlite3-doc 3.40.1; sqlite/sqlite src/pager.c (copies); strace of 3.53.4 from conda-forge
  configure: {in: 'SQL, on each connection', line: 'PRAGMA {name} = {value};'}
  writes: {size: 4KiB, file: growing, evidence: unverified}
  settings:
  - set: {journal_mode: DELETE, synchronous: FULL}
    also: [synchronous=2]
    default: true
    policy: per-commit
    sync: fdatasync
    syncs: 4
    loses: {process: none, os: the last commit, power: the last commit}
    nearest: sync
    note: 'Deleting the journal commits the transaction, but FULL does not sync the directory afterwards. If a crash
      loses the deletion, the journal reappears and rolls back the latest transaction; older transactions are safe.
      Syncs counted: journal, directory, journal, database.'
    source: 'doc 3.40.1: pragma.html; pager_end_transaction() in src/pager.c; strace'
    evidence: tried
  - set: {journal_mode: DELETE, synchronous: EXTRA}
    also: [synchronous=3]
    policy: per-commit
    sync: fdatasync
    syncs: 5
    loses: {process: none, os: none, power: none}
    variant: sync
    note: Also syncs the directory after deleting the journal, which makes the default journal mode durable.
    source: 'doc 3.40.1: pragma.html; strace'
    evidence: tried
  - set: {journal_mode: TRUNCATE or PERSIST, synchronous: FULL}
    also: [journal_mode=TRUNCATE, journal_mode=PERSIST, synchronous=2]
    policy: per-commit
    sync: fdatasync
    syncs: 5
    loses: {process: none, os: none, power: none}
    variant: sync
    note: Syncs the emptied journal, so it cannot come back.
    source: pager_end_transaction() in src/pager.c; strace
    evidence: tried
    lines: [PRAGMA journal_mode = TRUNCATE;, PRAGMA synchronous = FULL;]
  - set: {journal_mode: WAL, synchronous: FULL}
    also: [synchronous=2]
    policy: per-commit
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    variant: sync
    note: The result of PRAGMA journal_mode=WAL with the default synchronous value. One sync per transaction.
    source: 'doc 3.40.1: pragma.html, wal.html; strace'
    evidence: tried
  - set: {journal_mode: WAL, synchronous: NORMAL}
    also: [synchronous=1]
    policy: never
    sync: fdatasync
    loses: {process: none, os: all since the last checkpoint, power: all since the last checkpoint}
    nearest: buffered
    note: Syncs at checkpoints only. The database stays consistent; the newest commits are gone.
    source: 'doc 3.40.1: pragma.html, wal.html; strace'
    evidence: tried
  - set: {journal_mode: DELETE, synchronous: NORMAL}
    also: [synchronous=1]
    damages: true
    policy: per-commit
    sync: fdatasync
    syncs: 3
    loses: {process: none, os: the last commit, power: the last commit}
    nearest: sync
    note: The result of setting only synchronous=NORMAL. The manual notes a very small risk of corruption on older file
      systems, and considers modern file systems probably safe.
    source: 'doc 3.40.1: pragma.html; strace'
    evidence: tried
  - set: {synchronous: 'OFF'}
    also: [synchronous=0]
    damages: true
    policy: never
    sync: none
    loses: {process: none, os: writeback, power: writeback}
    nearest: buffered
    note: An OS crash may also corrupt the database.
    source: 'doc 3.40.1: pragma.html'
  - set: {journal_mode: MEMORY or OFF}
    also: [journal_mode=MEMORY, journal_mode=OFF]
    damages: true
    policy: per-commit
    sync: fdatasync
    loses: {process: the whole database, os: the whole database, power: the whole database}
    nearest: memory
    note: A kill in the middle of a transaction probably corrupts the file.
    source: 'doc 3.40.1: pragma.html'
    lines: [PRAGMA journal_mode = MEMORY;]
  grouping:
  - text: One writer at a time; put several changes into one transaction.
    source: 'doc 3.40.1: wal.html'
  - text: 'wal_autocheckpoint = 1000 pages: bounds what WAL + NORMAL can lose, if readers let the checkpoint finish.'
    source: 'doc 3.40.1: wal.html'
  traps:
  - text: 'macOS: fullfsync is off by default, so syncs stop at the drive cache.'
    source: 'doc 3.40.1: pragma.html'
  - text: 'A library may be built with SQLITE_DEFAULT_WAL_SYNCHRONOUS=1: then switching to WAL silently means NORMAL.
      Ask with PRAGMA synchronous.'
    source: 'doc 3.40.1: compile.html'
  - text: 'Without HAVE_FDATASYNC at build time every sync is an fsync: compare with sync-full. Debian''s library calls
      fdatasync, that of conda-forge fsync.'
    source: 'doc 3.40.1: compile.html; strace'
  - text: On ext4 under Linux 6.18, commits that followed a disk I/O error were acknowledged, but lost after a crash and
      a remount, even with WAL and FULL. Stop writing after such an error, or mount with data_err=abort.
    source: results/DATABASES.md

- name: Redis
  version: source of 7.4.1; defaults and the sync of appendfsync always are the same in 8.8.0
  source: redis/redis 7.4.1; redis/redis-doc @10442244; redis/docs content/operate/oss_and_stack/management/persistence.md
    @18ed6ceb2598; CONFIG GET and strace of 8.8.0 from conda-forge
  configure: {in: redis.conf, line: '{name} {value}'}
  writes: {size: 4KiB, file: growing, evidence: unverified}
  settings:
  - set: {appendonly: 'no', save: 3600 1 300 100 60 10000}
    default: true
    policy: interval
    sync: none
    loses: {process: 1h, os: 1h, power: 1h}
    nearest: memory
    note: 'Snapshots only: after an hour with one change, 5 minutes with 100, a minute with 10,000; plus the time a snapshot
      takes.'
    source: redis.conf 7.4.1
  - set: {appendonly: 'no', save: '""'}
    policy: never
    sync: none
    loses: {process: all, os: all, power: all}
    variant: memory
    note: No file at all.
    source: redis.conf 7.4.1
  - set: {appendonly: 'yes', appendfsync: everysec}
    policy: interval
    sync: fdatasync
    loses: {process: 2s, os: 2s, power: 2s}
    nearest: async
    note: 'The default once appendonly is on. While a sync is running, log writes are postponed for up to 2 s but
      replies are still sent, so killing the server loses those writes. With an idle disk, a kill loses nothing. 2 s is
      not a hard limit, because one slow sync may take longer. Tested with 7.0.15 and each sync delayed by 1.5 s: three
      kills lost 0.4 to 0.7 s of acknowledged writes. With normal syncs, nothing was lost.'
    source: src/aof.c 7.4.1 flushAppendOnlyFile()
    evidence: tried
  - set: {appendonly: 'yes', appendfsync: always}
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    variant: group
    note: All commands in one event loop iteration share one sync, before their replies are sent.
    source: src/aof.c 7.4.1 flushAppendOnlyFile()
  - set: {appendonly: 'yes', appendfsync: 'no'}
    policy: never
    sync: none
    loses: {process: none, os: writeback, power: writeback}
    variant: buffered
    note: Written before the reply, never synced.
    source: src/aof.c 7.4.1 flushAppendOnlyFile()
  - set: {appendonly: 'yes', no-appendfsync-on-rewrite: 'yes'}
    policy: never
    sync: none
    loses: {process: none, os: writeback, power: writeback}
    nearest: buffered
    note: No sync while a snapshot or rewrite runs, with appendfsync=always too.
    source: src/aof.c 7.4.1 flushAppendOnlyFile()
  - set: {appendonly: 'yes', appendfsync: everysec, WAIT: 1 0 after each write}
    policy: interval
    sync: fdatasync
    loses: {process: 2s, os: 2s, power: 2s}
    copies: {n: 2, w: 2, level: received}
    nearest: async
    note: One replica has the write in memory, but no server has synced it.
    source: redis-doc commands/wait.md; src/replication.c
    evidence: derived
    lines: none
  - set: {appendonly: 'yes', appendfsync: everysec, WAITAOF: 1 1 0 after each write}
    policy: interval
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    copies: {n: 2, w: 2, level: synced}
    nearest: async
    note: Waits for the next sync on the primary and on one replica. Durable, but adds up to a second of latency with
      everysec. Check the returned counts, even after a timeout.
    source: redis-doc commands/waitaof.md
    lines: none
  grouping:
  - text: Each event loop iteration forms one commit group; pipelining makes larger groups.
    source: redis-doc docs/management/persistence.md
  traps:
  - text: 'A power loss may leave zeros at the end of the log, in what appendfsync had not synced yet. The server then
      does not start, in spite of aof-load-truncated, until redis-check-aof --fix has run. Since 8.4
      aof-load-corrupt-tail-max-size (0, so off) lets it cut such a tail off.'
    source: redis/redis issue 5177, pull request 14349; release notes of 8.4-RC1; zeros appended to a log of 8.8.0
  - text: 'With appendfsync everysec, 7.0.15 did not start after some power cuts on ext4: a rewrite had just begun, and
      the file before the last ended within a command. A second start succeeded.'
    source: results/DATABASES.md
    evidence: tried
  - text: 'Replication is asynchronous, and min-replicas-to-write (0) only refuses writes beforehand: a failover loses
      what the replica had not received.'
    source: redis.conf 7.4.1
  - text: '"Up to one second" in the documentation holds only while syncs are fast; watch aof_delayed_fsync.'
    source: src/aof.c 7.4.1
    evidence: derived

- name: Valkey
  version: 8.0.1
  source: valkey-io/valkey 8.0.1; redis/redis-doc @10442244
  configure: {in: valkey.conf, line: '{name} {value}'}
  writes: {size: 4KiB, file: growing, evidence: unverified}
  settings:
  - set: {appendonly: 'no', save: 3600 1 300 100 60 10000}
    default: true
    policy: interval
    sync: none
    loses: {process: 1h, os: 1h, power: 1h}
    nearest: memory
    note: 'Snapshots only: after an hour with one change, 5 minutes with 100, a minute with 10,000; plus the time a snapshot
      takes.'
    source: valkey.conf 8.0.1
  - set: {appendonly: 'no', save: '""'}
    policy: never
    sync: none
    loses: {process: all, os: all, power: all}
    variant: memory
    note: No file at all.
    source: valkey.conf 8.0.1
  - set: {appendonly: 'yes', appendfsync: everysec}
    policy: interval
    sync: fdatasync
    loses: {process: 2s, os: 2s, power: 2s}
    nearest: async
    note: The default once appendonly is on. While a sync is running, log writes are postponed for up to 2 s but replies
      are still sent, so killing the server loses those writes. With an idle disk, a kill loses nothing. 2 s is not a
      hard limit, because one slow sync may take longer.
    source: src/aof.c 8.0.1 flushAppendOnlyFile()
    evidence: derived
  - set: {appendonly: 'yes', appendfsync: always}
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    variant: group
    note: All commands in one event loop iteration share one sync, before their replies are sent.
    source: src/aof.c 8.0.1 flushAppendOnlyFile()
  - set: {appendonly: 'yes', appendfsync: 'no'}
    policy: never
    sync: none
    loses: {process: none, os: writeback, power: writeback}
    variant: buffered
    note: Written before the reply, never synced.
    source: src/aof.c 8.0.1 flushAppendOnlyFile()
  - set: {appendonly: 'yes', no-appendfsync-on-rewrite: 'yes'}
    policy: never
    sync: none
    loses: {process: none, os: writeback, power: writeback}
    nearest: buffered
    note: No sync while a snapshot or rewrite runs, with appendfsync=always too.
    source: src/aof.c 8.0.1 flushAppendOnlyFile()
  - set: {appendonly: 'yes', appendfsync: everysec, WAIT: 1 0 after each write}
    policy: interval
    sync: fdatasync
    loses: {process: 2s, os: 2s, power: 2s}
    copies: {n: 2, w: 2, level: received}
    nearest: async
    note: One replica has the write in memory, but no server has synced it.
    source: redis-doc commands/wait.md; src/replication.c
    evidence: derived
    lines: none
  - set: {appendonly: 'yes', appendfsync: everysec, WAITAOF: 1 1 0 after each write}
    policy: interval
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    copies: {n: 2, w: 2, level: synced}
    nearest: async
    note: Waits for the next sync on the primary and on one replica. Durable, but adds up to a second of latency with
      everysec. Check the returned counts, even after a timeout.
    source: redis-doc commands/waitaof.md
    lines: none
  grouping:
  - text: Each event loop iteration forms one commit group; pipelining makes larger groups.
    source: redis-doc docs/management/persistence.md
  traps:
  - text: 'A power loss may leave zeros at the end of the log, in what appendfsync had not synced yet. The server then
      does not start, in spite of aof-load-truncated, until the file is repaired.'
    source: valkey-io/valkey issue 1148
  - text: 'Replication is asynchronous, and min-replicas-to-write (0) only refuses writes beforehand: a failover loses
      what the replica had not received.'
    source: valkey.conf 8.0.1
  - text: '"Up to one second" in the documentation holds only while syncs are fast; watch aof_delayed_fsync.'
    source: src/aof.c 8.0.1
    evidence: derived

- name: Apache Kafka
  aliases: [kafka]
  version: 3.9.0-rc3; of 4.x only the producer's settings, at 0106e705f28a
  source: apache/kafka 3.9.0-rc3; clients ProducerConfig.java @0106e705f28a
  configure: {in: server.properties of each broker, line: '{name}={value}'}
  writes: {size: 16KiB, file: growing, source: ProducerConfig.java (batch.size); broker settings (log.preallocate = false),
    evidence: derived}
  settings:
  - set: {acks: all, default.replication.factor: '1', min.insync.replicas: '1'}
    also: [acks=-1]
    default: true
    policy: never
    sync: none
    loses: {process: none, os: writeback, power: writeback}
    copies: {n: 1, w: 1, level: written}
    variant: buffered
    note: 'All defaults: one copy, in the page cache.'
    source: clients ProducerConfig.java; server-common ServerLogConfigs.java; ReplicationConfigs.java
    lines: ['acks=all # of the producer, its default']
  - set: {acks: all, replication factor: '3', min.insync.replicas: '2'}
    also: [acks=-1]
    policy: never
    sync: none
    loses: {process: none, os: writeback, power: writeback}
    copies: {n: 3, w: 2, level: written}
    variant: buffered
    note: 'The usual setting: safe while not all copies lose power together. Waits for all replicas that are in sync,
      at least two.'
    source: clients ProducerConfig.java; TopicConfig.java
    lines: [default.replication.factor=3, min.insync.replicas=2, 'acks=all # of the producer, its default']
  - set: {acks: '1'}
    policy: never
    sync: none
    loses: {process: none, os: writeback, power: writeback}
    copies: {n: 3, w: 1, level: written}
    variant: buffered
    note: A failover immediately after the acknowledgement loses the record.
    source: clients ProducerConfig.java
    lines: ['acks=1 # of the producer']
  - set: {acks: '0'}
    policy: never
    sync: none
    loses: {process: all, os: all, power: all}
    copies: {n: 3, w: 0, level: received}
    nearest: memory
    note: There is no acknowledgement, so the broker may not even have received the record.
    source: clients ProducerConfig.java
    lines: ['acks=0 # of the producer']
  - set: {flush.messages (log.flush.interval.messages): '1'}
    policy: per-commit
    sync: fsync
    syncs: 3
    loses: {process: none, os: none, power: none}
    copies: {n: 3, w: 2, level: synced}
    variant: sync-full
    note: 'Syncs inside the append, for each batch and partition; followers do the same before they count. A flush is an fsync
      of the log and an msync of each of two indexes; an index of aborted transactions adds a fourth. Default:
      9223372036854775807, so never.'
    source: core UnifiedLog.scala append; storage LogSegment.java flush(), AbstractIndex.java, TransactionIndex.java
    evidence: derived
    lines: [log.flush.interval.messages=1]
  - set: {flush.ms (log.flush.interval.ms): '1000, alone'}
    policy: never
    sync: none
    loses: {process: none, os: writeback, power: writeback}
    variant: buffered
    note: 'Has no effect: it is only looked at each log.flush.scheduler.interval.ms, which is practically never by default.'
    source: core LogManager.scala "kafka-log-flusher"; server-common ServerLogConfigs.java
    evidence: derived
    lines: [log.flush.interval.ms=1000]
  - set: {flush.ms: '1000', log.flush.scheduler.interval.ms: '1000'}
    policy: interval
    sync: fsync
    loses: {process: none, os: 2s, power: 2s}
    variant: async
    source: core LogManager.scala; server-common ServerLogConfigs.java
    evidence: derived
    lines: [log.flush.interval.ms=1000, log.flush.scheduler.interval.ms=1000]
  grouping:
  - text: 'linger.ms = 5 (0 before 4.0): how long the producer gathers a batch.'
    source: clients ProducerConfig.java @0106e705f28a
  - text: 'batch.size = 16384: bytes that end the wait.'
    source: clients ProducerConfig.java
  traps:
  - text: Durability comes from replication, not from disk syncs. Replicas in one rack on one power supply can all lose
      a record together. The documentation recommends keeping this default.
    source: docs/ops.html, docs/design.html
  - text: acks=all with min.insync.replicas=1 is satisfied by the leader alone once the others have fallen behind.
    source: TopicConfig.java
  - text: A segment is synced when it is rolled (1 GiB by default); a quiet topic may stay unsynced by Kafka for long,
      though the kernel writes it back.
    source: core UnifiedLog.scala; LogConfig.java

- name: Apache BookKeeper
  aliases: [bookkeeper]
  version: 4.17.4
  source: apache/bookkeeper release-4.17.4
  configure: {in: conf/bk_server.conf, line: '{name}={value}'}
  writes: {size: 4KiB, file: growing, source: 'bookie/JournalChannel.java: preAllocIfNeeded() leaves a hole', evidence: derived}
  settings:
  - set: {journalSyncData: 'true'}
    default: true
    policy: group
    sync: fdatasync
    timer: true
    loses: {process: none, os: none, power: none}
    copies: {n: 3, w: 2, level: synced}
    variant: group
    note: Each bookie in the ack quorum has synced the entry.
    source: conf/bk_server.conf; ServerConfiguration.java; bookie/Journal.java
  - set: {journalSyncData: 'false'}
    policy: interval
    sync: fdatasync
    loses: {process: none, os: 1s, power: 1s}
    copies: {n: 3, w: 2, level: written}
    variant: async
    note: Acknowledged when written; synced each journalPageCacheFlushIntervalMSec (1000).
    source: bookie/Journal.java
  - set: {journalWriteData: 'false'}
    policy: interval
    sync: fdatasync
    loses: {process: 10s, os: 10s, power: 10s}
    copies: {n: 3, w: 2, level: received}
    nearest: async
    note: 'No journal: acknowledged from the bookie''s memory; its storage is flushed each flushInterval.'
    source: conf/bk_server.conf; ServerConfiguration.java
    evidence: derived
  - set: {WriteFlag.DEFERRED_SYNC: per ledger}
    policy: interval
    sync: fdatasync
    loses: {process: none, os: what one sync covers, power: what one sync covers}
    copies: {n: 3, w: 2, level: written}
    nearest: async
    note: Acknowledged before the sync; force() waits for it.
    source: client/api/WriteFlag.java; bookie/Journal.java
    lines: none
  grouping:
  - text: 'journalMaxGroupWaitMSec = 2: longest wait of an entry for its group.'
    source: conf/bk_server.conf; ServerConfiguration.java
  - text: 'journalBufferedWritesThreshold = 524288: bytes that end the wait.'
    source: conf/bk_server.conf; ServerConfiguration.java
  - text: 'journalFlushWhenQueueEmpty = false: a lone writer pays the full wait unless this is true.'
    source: bookie/Journal.java
  traps:
  - text: After a power cut, the journal of 4.18.2 returned a corrupt, unacknowledged record. The test did not include
      the client's digest check.
    source: results/DATABASES.md
    evidence: tried
  - text: One writer with one entry outstanding waits out the group time (2 ms) before each sync.
    source: bookie/Journal.java
    evidence: derived

- name: Apache Pulsar
  aliases: [pulsar]
  version: configuration files as stored (conf/bookkeeper.conf @c7eaf3694afc, conf/standalone.conf @d5b0c4fa16b6); release
    not determined
  source: apache/pulsar
  configure: {in: conf/broker.conf, line: '{name}={value}'}
  writes: {size: 4KiB, file: growing, source: 'BookKeeper 4.17.4 bookie/JournalChannel.java: preAllocIfNeeded() leaves a hole',
    evidence: derived}
  settings:
  - set: {managedLedgerDefaultEnsembleSize: '2', managedLedgerDefaultWriteQuorum: '2', managedLedgerDefaultAckQuorum: '2'}
    default: true
    policy: group
    sync: fdatasync
    timer: true
    loses: {process: none, os: none, power: none}
    copies: {n: 2, w: 2, level: synced}
    variant: group
    note: Both bookies have synced the message.
    source: ServiceConfiguration.java (copies); conf/bookkeeper.conf
  - set: {managedLedgerDefaultEnsembleSize: '3', managedLedgerDefaultWriteQuorum: '3', managedLedgerDefaultAckQuorum: '2'}
    policy: group
    sync: fdatasync
    timer: true
    loses: {process: none, os: none, power: none}
    copies: {n: 3, w: 2, level: synced}
    variant: group
    note: Does not wait for the slowest bookie.
    source: ServiceConfiguration.java (copies); conf/bookkeeper.conf
  - set: {'bin/pulsar standalone, journalSyncData': 'false'}
    policy: interval
    sync: fdatasync
    loses: {process: none, os: 1s, power: 1s}
    copies: {n: 1, w: 1, level: written}
    variant: async
    note: 'The standalone server ships with syncing turned off: its latencies say nothing about a cluster.'
    source: conf/standalone.conf
    lines: ['journalSyncData=false # of conf/standalone.conf']
  - set: {topic: 'non-persistent://'}
    policy: never
    sync: none
    loses: {process: all, os: all, power: all}
    variant: memory
    note: Brokers keep the message in memory only.
    source: (not read)
    evidence: unverified
    lines: none
  grouping:
  - text: 'journalMaxGroupWaitMSec = 1: as in BookKeeper.'
    source: conf/bookkeeper.conf

- name: RabbitMQ
  aliases: [rabbit]
  version: 4.3.5 with Ra 3.1.10
  source: rabbitmq/rabbitmq-server v4.3.5; rabbitmq/ra v3.1.10; rabbitmq/rabbitmq-website @0acf2a429
  configure: {in: rabbitmq.conf, line: '{name} = {value}'}
  writes: {size: 4KiB, file: growing, source: 'rabbitmq/ra 3.1.10 src/ra_system.erl (wal_pre_allocate = false)', evidence: derived}
  settings:
  - set: {x-queue-type: quorum, publisher confirms: 'on'}
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    copies: {n: 3, w: 2, level: synced}
    variant: group
    note: All quorum queues of a node share one log and its syncs. Three replicas by default.
    source: rabbitmq/ra 3.1.10 src/ra_log_wal.erl, src/ra_system.erl
    lines: [default_queue_type = quorum]
  - set: {x-queue-type: quorum, ra.wal_sync_method: sync}
    policy: group
    sync: fsync
    loses: {process: none, os: none, power: none}
    copies: {n: 3, w: 2, level: synced}
    nearest: group
    note: Only through the advanced configuration.
    source: rabbitmq/ra 3.1.10 src/ra_log_wal.erl, src/ra_system.erl
    lines: none
  - set: {x-queue-type: quorum, ra.wal_sync_method: none}
    policy: never
    sync: none
    loses: {process: none, os: writeback, power: writeback}
    copies: {n: 3, w: 2, level: written}
    variant: buffered
    note: Only through the advanced configuration.
    source: rabbitmq/ra 3.1.10 src/ra_log_wal.erl, src/ra_system.erl
    evidence: derived
    lines: none
  - set: {x-queue-type: classic, publisher confirms: 'on'}
    default: true
    policy: never
    sync: none
    loses: {process: none, os: writeback, power: writeback}
    copies: {n: 1, w: 1, level: written}
    variant: buffered
    note: The default queue type. The confirm is sent after a write, which is batched for up to 200 ms. There is no
      longer any sync, although the guide on confirms still mentions fsync.
    source: rabbitmq.com/classic-queues.html; deps/rabbit/src/rabbit_queue_type.erl default(); deps/rabbit/src/rabbit_msg_store.erl:1485,
      rabbit_classic_queue_index_v2.erl sync/1, rabbit_classic_queue_store_v2.erl sync/1
    lines: [default_queue_type = classic]
  - set: {x-queue-type: stream, publisher confirms: 'on'}
    policy: never
    sync: none
    loses: {process: none, os: writeback, power: writeback}
    copies: {n: 3, w: 2, level: written}
    variant: buffered
    note: A quorum of replicas has the message in the page cache.
    source: docs/streams.md
    lines: [default_queue_type = stream]
  - set: {publisher confirms: 'off'}
    policy: never
    sync: none
    loses: {process: all, os: all, power: all}
    nearest: memory
    note: Publisher confirms are off unless the client enables them. Nothing is acknowledged, so nothing is guaranteed.
    source: docs/streams.md, docs/confirms.md
    lines: none
  grouping:
  - text: 'quorum_queue.wal_max_batch_size = 4096: entries that one sync covers at most.'
    source: deps/rabbit/src/rabbit_ra_systems.erl
  traps:
  - text: 'Durable queue and persistent message are not enough: without confirms the client never learns what was kept.'
    source: docs/confirms.md
  - text: Moving from a classic to a quorum queue adds a sync to each confirm, so a change in latency is expected.
    source: rabbitmq/ra 3.1.10 src/ra_log_wal.erl, src/ra_system.erl
    evidence: derived

- name: etcd
  version: 3.7.1, with its documentation of 2026-08-20
  source: etcd-io/etcd v3.7.1; etcd-io/website @82459793
  configure: {in: the command line, line: '{name}={value}'}
  writes: {size: 2300B, file: reserved, source: 'etcd-io/website content/en/docs/v3.7/faq.md, and the fio example that
      it points to; server/storage/wal/wal.go'}
  requires:
    slo: p99<10ms
    syncsPerSecond: 50
    further: backend commits with p99<25ms, and the 500 syncs a second that are advised for a heavy load
    source: etcd-io/website content/en/docs/v3.7/faq.md, op-guide/hardware.md
  settings:
  - set: {--unsafe-no-fsync: 'false'}
    default: true
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    copies: {n: 3, w: 2, level: synced}
    variant: group
    note: Raft entries that are ready together share a sync; a majority has synced.
    source: server/storage/wal/wal.go v3.7.1
  - set: {--unsafe-no-fsync: 'true'}
    policy: never
    sync: none
    loses: {process: none, os: writeback, power: writeback}
    copies: {n: 3, w: 2, level: written}
    variant: buffered
    note: For tests. Also turns off syncs of the key-value file.
    source: server/storage/wal/wal.go v3.7.1; server/embed/config.go
  grouping:
  - text: Entries that are ready are written together; backend-batch-interval (100ms) affects the key-value file, not
      durability.
    source: server/storage/backend/backend.go
  traps:
  - text: The etcd project requires log syncs with p99 below 10 ms, commits of the key-value file with p99 below 25 ms
      (backend_commit_duration_seconds), and 50 sequential IOPS, or 500 under a heavy load.
    source: etcd-io/website content/en/docs/v3.7/faq.md, op-guide/hardware.md
  - text: With one member, versions before 3.5.5 and 3.4.21 could acknowledge before the sync.
    source: CHANGELOG/CHANGELOG-3.5.md, CHANGELOG-3.4.md
  - text: It warns when one sync takes over a second; elections suffer long before that.
    source: server/storage/wal/wal.go v3.7.1

- name: Apache ZooKeeper
  aliases: [zookeeper, zk]
  version: 3.9.5
  source: apache/zookeeper release-3.9.5
  configure: {in: 'SERVER_JVMFLAGS, in conf/java.env', line: '-Dzookeeper.{name}={value}'}
  writes: {size: 4KiB, file: growing, source: 'persistence/FilePadding.java: a hole of 64 MiB, filled by the writes',
    evidence: derived}
  settings:
  - set: {forceSync: 'yes'}
    default: true
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    copies: {n: 3, w: 2, level: synced}
    variant: group
    note: A majority has synced.
    source: persistence/FileTxnLog.java; SyncRequestProcessor.java
  - set: {forceSync: 'no'}
    policy: never
    sync: none
    loses: {process: none, os: writeback, power: writeback}
    copies: {n: 3, w: 2, level: written}
    variant: buffered
    note: Listed under the unsafe options.
    source: persistence/FileTxnLog.java; zookeeper-docs zookeeperAdmin.md
  grouping:
  - text: 'flushDelay = 0 (ms): waits before a sync; 10 to 20 is suggested for many writes.'
    source: zookeeper-docs zookeeperAdmin.md
  - text: 'maxBatchSize = 1000: transactions that force a sync.'
    source: zookeeper-docs zookeeperAdmin.md
  traps:
  - text: forceSync is a Java system property (zookeeper.forceSync), and only the exact word no turns it off.
    source: persistence/FileTxnLog.java

- name: Apache Cassandra
  aliases: [cassandra]
  version: 5.0.9; modes and defaults compared with conf/cassandra_latest.yaml at 002190748b81
  source: org.apache.cassandra:cassandra-all:5.0.9 (sources jar); apache/cassandra conf/cassandra_latest.yaml @8895a82f8d59
  configure: {in: cassandra.yaml, line: '{name}: {value}'}
  writes: {size: 4KiB, file: growing, evidence: unverified}
  settings:
  - set: {commitlog_sync: periodic, commitlog_sync_period: 10000ms}
    default: true
    policy: interval
    sync: msync
    loses: {process: 100ms, os: 15s, power: 15s}
    copies: {n: 3, w: 2, level: received}
    nearest: mmap-async
    note: 'The log is a mapped file, but replay stops at the last marker, and markers are set each 100 ms: even a kill
      may lose that much. Usually 10 s; 15 s if a sync is slow, then writers wait.'
    source: db/commitlog/AbstractCommitLogService.java, CommitLogSegmentReader.java, MemoryMappedSegment.java
    evidence: derived
  - set: {commitlog_sync: periodic, commitlog_disk_access_mode: direct}
    policy: interval
    sync: O_DIRECT|O_DSYNC
    loses: {process: 15s, os: 15s, power: 15s}
    copies: {n: 3, w: 2, level: received}
    nearest: async
    note: The log waits in the process for the next sync, so a kill loses up to the whole period. cassandra_latest.yaml
      chooses it (auto) on solid-state disks.
    source: db/commitlog/DirectIOSegment.java; config/DatabaseDescriptor.java
    evidence: derived
  - set: {commitlog_sync: periodic, commitlog_compression or encryption: 'on'}
    policy: interval
    sync: fsync
    loses: {process: 15s, os: 15s, power: 15s}
    copies: {n: 3, w: 2, level: received}
    nearest: async
    note: 'No markers in between: a kill loses up to the whole period.'
    source: db/commitlog/PeriodicCommitLogService.java, FileDirectSegment.java
    evidence: derived
    lines: ['commitlog_sync: periodic', 'commitlog_compression: [{class_name: LZ4Compressor}]']
  - set: {commitlog_sync: batch}
    policy: group
    sync: msync
    loses: {process: none, os: none, power: none}
    copies: {n: 3, w: 2, level: synced}
    variant: mmap-group
    note: Each write requests an immediate sync, and waiting writes share a sync.
    source: db/commitlog/BatchCommitLogService.java
  - set: {commitlog_sync: group, commitlog_sync_group_window: 1000ms}
    policy: interval
    sync: msync
    loses: {process: none, os: none, power: none}
    copies: {n: 3, w: 2, level: synced}
    nearest: mmap-async
    note: Like batch, but with at most one sync per window, so a write waits for up to one window.
    source: db/commitlog/GroupCommitLogService.java
  - set: {durable_writes (keyspace): 'false'}
    policy: never
    sync: none
    loses: {process: all, os: all, power: all}
    nearest: memory
    note: There is no commit log, so a crash loses all unflushed memtable data.
    source: schema/KeyspaceParams.java
    evidence: derived
    lines: none
  grouping:
  - text: 'commitlog_sync_group_window = 0ms (must be set for group): time between syncs.'
    source: config/Config.java
  - text: 'periodic_commitlog_sync_lag_block = 1.5 periods: when writers start to wait.'
    source: config/DatabaseDescriptor.java
  traps:
  - text: 'Direct I/O wrote the log without a sync until CASSANDRA-20692 (mid 2025): Ackmark''s direct-unsynced in the
      wild. 5.0.9 opens the file with DSYNC; the first fixed release was not determined.'
    source: apache/cassandra pull requests 4195, 4203; db/commitlog/DirectIOSegment.java
  - text: W is the consistency level of the request, not a server setting; each copy counts when it is in that node's
      commit log, synced or not.
    source: db/commitlog/
    evidence: derived

- name: ScyllaDB
  aliases: [scylla]
  version: 2026.2.5
  source: scylladb/scylladb scylla-2026.2.5
  configure: {in: scylla.yaml, line: '{name}: {value}'}
  writes: {size: 4KiB, file: overwritten, source: db/config.cc (commitlog_reuse_segments), evidence: derived}
  settings:
  - set: {commitlog_sync: periodic, commitlog_sync_period_in_ms: '10000'}
    default: true
    policy: interval
    sync: O_DIRECT|O_DSYNC
    loses: {process: 10s, os: 10s, power: 10s}
    copies: {n: 3, w: 2, level: received}
    nearest: async
    note: 'Acknowledged from a buffer in the process, which is written when 128 KiB are full or the period is over: a
      kill loses it too. Under load the size is what bounds the loss, in each shard.'
    source: db/commitlog/commitlog.cc; db/config.cc
    evidence: derived
  - set: {commitlog_sync: batch}
    policy: group
    sync: O_DIRECT|O_DSYNC
    loses: {process: none, os: none, power: none}
    copies: {n: 3, w: 2, level: synced}
    variant: group-direct
    note: Writes at once, and gathers what arrives meanwhile.
    source: db/commitlog/commitlog.cc; db/config.cc
  - set: {commitlog_use_o_dsync: 'false'}
    policy: interval
    sync: fdatasync
    loses: {process: 10s, os: 10s, power: 10s}
    copies: {n: 3, w: 2, level: received}
    nearest: async
    note: Uses a write followed by a sync, with the same guarantee.
    source: db/commitlog/commitlog.cc; db/config.cc
    evidence: derived
  grouping:
  - text: 'commitlog_sync_batch_window_in_ms = 10000: documented as the wait of batch; the code writes at once.'
    source: db/commitlog/commitlog.cc
  traps:
  - text: 'The same setting is weaker than in Cassandra: a process crash may lose 10 s of writes instead of 100 ms.'
    source: db/commitlog/commitlog.cc
    evidence: derived

- name: MongoDB
  aliases: [mongo]
  version: manual of 8.x; write concerns compared with write-concern.txt at 472c3856e28e
  source: mongodb/docs; wiredtiger/wiredtiger mongodb-8.1.1
  configure: {in: the connection string of the client, line: '{name}={value}'}
  writes: {size: 4KiB, file: overwritten, evidence: unverified}
  settings:
  - set: {w: majority, j: unset, writeConcernMajorityJournalDefault: 'true'}
    default: true
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    copies: {n: 3, w: 2, level: synced}
    variant: group
    note: A majority has synced its journal. Default for most replica sets.
    source: content/manual/manual/source/reference/write-concern.txt @51473cadd36e
    lines: [w=majority]
  - set: {w: '1', j: unset}
    policy: interval
    sync: fdatasync
    loses: {process: 100ms, os: 100ms, power: 100ms}
    copies: {n: 3, w: 1, level: received}
    nearest: async
    note: Acknowledged from the journal buffer in process memory, so killing the server loses the write. A failover may
      roll back a write of any age.
    source: content/manual/manual/source/reference/write-concern.txt @51473cadd36e; source/core/journaling.txt @6be6c32fedf6
      (and later copies)
    lines: [w=1]
  - set: {w: '1', j: 'true'}
    also: [journal=true]
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    copies: {n: 3, w: 1, level: synced}
    variant: group
    note: Synced on the primary; a failover may still roll it back.
    source: content/manual/manual/source/reference/write-concern.txt @51473cadd36e
    lines: [w=1&journal=true]
  - set: {w: majority, writeConcernMajorityJournalDefault: 'false'}
    policy: interval
    sync: fdatasync
    loses: {process: 100ms, os: 100ms, power: 100ms}
    copies: {n: 3, w: 2, level: received}
    nearest: async
    note: A majority of members has the write in memory.
    source: content/manual/manual/source/reference/write-concern.txt @51473cadd36e
    lines: none
  - set: {w: majority, j: 'false', writeConcernMajorityJournalDefault: 'true'}
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    copies: {n: 3, w: 2, level: synced}
    variant: group
    note: 'j: false saves nothing here: the acknowledgement still waits for the journals.'
    source: content/manual/manual/source/reference/write-concern.txt @51473cadd36e
    lines: [w=majority&journal=false]
  - set: {w: '0'}
    policy: never
    sync: none
    loses: {process: all, os: all, power: all}
    copies: {n: 3, w: 0, level: received}
    nearest: memory
    note: 'No acknowledgement. j: true overrides it.'
    source: content/manual/manual/source/reference/write-concern.txt @51473cadd36e
  grouping:
  - text: 'storage.journal.commitIntervalMs = 100 (1 to 500): interval for writes that do not wait.'
    source: source/core/journaling.txt @6be6c32fedf6 (and later copies)
  traps:
  - text: 'A standalone server acknowledges w: majority with j: false from memory, unlike a replica set.'
    source: content/manual/manual/source/reference/write-concern.txt @472c3856e28e
  - text: 'Since 8.0 a majority acknowledges when the oplog entry is durable, before it is applied: a read on a secondary
      right after may not see it.'
    source: content/manual/manual/source/reference/write-concern.txt @51473cadd36e
  - text: 'With arbiters the default may be w: 1: when no more members hold data than a majority needs, as with three
      and one arbiter.'
    source: source/includes/5.0-default-wc.rst @81204716a606
  - text: wtimeout reports an error but undoes nothing.
    source: content/manual/manual/source/reference/write-concern.txt @51473cadd36e

- name: RocksDB
  version: 11.8.1
  source: facebook/rocksdb v11.8.1
  configure: {in: the program, line: '{name} = {value};'}
  writes: {size: 4KiB, file: growing, source: 'env/fs_posix.cc: blocks are reserved, but each write changes the size',
    evidence: derived}
  settings:
  - set: {WriteOptions.sync: 'false'}
    default: true
    policy: never
    sync: none
    loses: {process: none, os: writeback, power: writeback}
    variant: buffered
    note: Each write reaches the OS before it returns.
    source: include/rocksdb/options.h
  - set: {WriteOptions.sync: 'true'}
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    variant: group
    note: Writers that wait form a group behind a leader.
    source: include/rocksdb/options.h
  - set: {DBOptions.manual_wal_flush: 'true'}
    policy: never
    sync: none
    loses: {process: all since FlushWAL(), os: all since FlushWAL(), power: all since FlushWAL()}
    nearest: memory
    note: The log stays in the process until FlushWAL(); FlushWAL(true) also syncs.
    source: include/rocksdb/options.h
  - set: {WriteOptions.disableWAL: 'true'}
    policy: never
    sync: none
    loses: {process: all, os: all, power: all}
    nearest: memory
    note: A crash loses all unflushed memtable data.
    source: include/rocksdb/options.h
  - set: {WriteOptions.sync: 'true', DBOptions.use_fsync: 'true'}
    policy: group
    sync: fsync
    loses: {process: none, os: none, power: none}
    nearest: group
    note: fsync in place of fdatasync; seldom needed. Without sync = true it syncs no commit.
    source: include/rocksdb/options.h
  grouping:
  - text: 'max_write_batch_group_size_bytes = 1MB: size of a group.'
    source: include/rocksdb/options.h
  - text: 'enable_pipelined_write = false: overlaps the next group''s log write with the current group''s memtable
      write.'
    source: include/rocksdb/options.h
  traps:
  - text: wal_bytes_per_sync smooths write-back but gives no durability guarantee; it may even leave a gap between log
      files.
    source: include/rocksdb/options.h
  - text: After a crash the default recovery (kPointInTimeRecovery) stops at the first gap and drops what follows, without
      an error.
    source: include/rocksdb/options.h
    evidence: derived

- name: LevelDB
  version: '1.23'
  source: google/leveldb 1.23
  configure: {in: the program, line: '{name} = {value};'}
  writes: {size: 4KiB, file: growing, evidence: unverified}
  settings:
  - set: {WriteOptions.sync: 'false'}
    default: true
    policy: never
    sync: none
    loses: {process: none, os: writeback, power: writeback}
    variant: buffered
    source: include/leveldb/options.h; db/log_writer.cc
  - set: {WriteOptions.sync: 'true'}
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    variant: group
    note: On macOS F_FULLFSYNC.
    source: include/leveldb/options.h; util/env_posix.cc
  grouping:
  - text: Waiting writes are merged into one batch.
    source: db/db_impl.cc BuildBatchGroup()

- name: LMDB
  version: 0.9.31
  source: LMDB/lmdb LMDB_0.9.31
  configure: {in: the flags of mdb_env_open(), line: '{name}'}
  writes: {size: 4KiB, file: overwritten, evidence: unverified}
  settings:
  - set: {(no flags): default}
    default: true
    policy: per-commit
    sync: fdatasync
    syncs: 2
    loses: {process: none, os: none, power: none}
    variant: sync
    note: Syncs the data, then writes the meta page through a descriptor opened with O_DSYNC.
    source: libraries/liblmdb/lmdb.h, mdb.c
    lines: ['0']
  - set: {MDB_NOMETASYNC: set}
    policy: per-commit
    sync: fdatasync
    loses: {process: none, os: the last commit, power: the last commit}
    nearest: sync
    note: One sync less; an OS crash may undo the newest transaction. Stays consistent.
    source: libraries/liblmdb/lmdb.h, mdb.c
  - set: {MDB_NOSYNC: set}
    damages: true
    policy: never
    sync: none
    loses: {process: none, os: writeback, power: writeback}
    nearest: buffered
    note: May corrupt the database where the file system reorders writes, always a risk with MDB_WRITEMAP.
    source: libraries/liblmdb/lmdb.h, mdb.c
  - set: {MDB_WRITEMAP: set}
    policy: per-commit
    sync: msync
    syncs: 2
    loses: {process: none, os: none, power: none}
    variant: mmap-sync
    note: msync of the map, then of the meta page.
    source: libraries/liblmdb/lmdb.h, mdb.c
  - set: {MDB_WRITEMAP: set, MDB_MAPASYNC: set}
    damages: true
    policy: never
    sync: msync
    loses: {process: none, os: writeback, power: writeback}
    nearest: mmap
    note: Calls msync with MS_ASYNC, which does not wait. May corrupt the database.
    source: libraries/liblmdb/lmdb.h, mdb.c
    lines: [MDB_WRITEMAP | MDB_MAPASYNC]
  grouping:
  - text: One writer at a time; put several changes into one transaction.
    source: libraries/liblmdb/lmdb.h, mdb.c

- name: CockroachDB
  aliases: [cockroach, pebble]
  version: source at e587879be8cd (release not determined); Pebble 2.1.5
  source: cockroachdb/cockroach pkg/kv/kvserver/logstore/logstore.go @e587879be8cd; cockroachdb/pebble v2.1.5 options.go
  configure: {in: SQL, line: 'SET CLUSTER SETTING {name} = {value};'}
  writes: {size: 4KiB, file: overwritten, source: cockroachdb/pebble log_recycler.go, evidence: derived}
  settings:
  - set: {kv.raft_log.synchronization.unsafe.disabled: 'false'}
    default: true
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    copies: {n: 3, w: 2, level: synced}
    variant: group
    note: A majority has synced its Raft log (three replicas by default, not checked).
    source: pkg/kv/kvserver/logstore/logstore.go @e587879be8cd
  - set: {kv.raft_log.synchronization.unsafe.disabled: 'true'}
    policy: never
    sync: none
    loses: {process: what is not written yet, os: what is not written yet, power: what is not written yet}
    copies: {n: 3, w: 2, level: received}
    nearest: memory
    note: 'Not even written to the OS: a kill loses it. For internal tests. Older name: kv.raft_log.disable_synchronization_unsafe.'
    source: pkg/kv/kvserver/logstore/logstore.go @e587879be8cd
  - set: {Pebble WriteOptions.Sync: 'true'}
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    variant: group
    note: 'Pebble as a library: the default of its write options.'
    source: cockroachdb/pebble v2.1.5 options.go
    lines: none
  - set: {Pebble WriteOptions.Sync: 'false'}
    policy: never
    sync: none
    loses: {process: what is not written yet, os: what is not written yet, power: what is not written yet}
    nearest: memory
    note: Pebble as a library. Unlike RocksDB and LevelDB the record stays in the process, and a kill loses it.
    source: cockroachdb/pebble v2.1.5 options.go
    lines: none
  grouping:
  - text: 'rocksdb.min_wal_sync_interval = 0s: least time between syncs (Pebble: WALMinSyncInterval).'
    source: pkg/storage (copies); cockroachdb/pebble v2.1.5 options.go
  traps:
  - text: Unlike sync=false in RocksDB, NoSync in Pebble does not survive a process kill.
    source: cockroachdb/pebble v2.1.5 options.go
  - text: The second disk of WAL failover must be as durable as the first; a disk that is wiped at reboot loses acknowledged
      writes.
    source: cockroachdb/docs src/current/v25.4/wal-failover.md

- name: TiKV
  aliases: [tidb]
  version: 8.5.7 with raft-engine 0.4.2
  source: tikv/tikv v8.5.7; tikv/raft-engine 0.4.2
  configure: {in: tikv.toml, line: '{name} = {value}'}
  writes: {size: 4KiB, file: overwritten, source: TiKV configuration file (raft-engine.enable-log-recycle = true), evidence: derived}
  settings:
  - set: {(always): synced}
    default: true
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    copies: {n: 3, w: 2, level: synced}
    variant: group
    note: Syncing can no longer be disabled, because sync-log was removed. A majority has synced (three replicas by
      default, not checked).
    source: components/raftstore/src/store/async_io/write.rs; raft-engine src/env/log_fd/unix.rs
    lines: none
  grouping:
  - text: 'raftstore.raft-write-wait-duration = 20us: how long a writer waits to fill a batch.'
    source: components/raftstore/src/store/config.rs
  - text: 'raftstore.raft-write-size-limit = 1MB: size that ends a batch.'
    source: components/raftstore/src/store/config.rs
  - text: 'raftstore.store-io-pool-size = 1: threads that write the Raft log.'
    source: components/raftstore/src/store/config.rs

- name: Elasticsearch
  aliases: [elastic]
  version: documentation of 9.x
  source: elastic/elasticsearch docs/reference/elasticsearch/index-settings/translog.md @bfc1b5d36fb1; server/src/main/java/org/elasticsearch/index/translog/TranslogWriter.java
    @00622c3f82a6; replay read in OpenSearch 3.8.0
  configure: {in: the settings of the index, line: '"{name}": "{value}"'}
  writes: {size: 4KiB, file: growing, source: TranslogWriter.java, evidence: derived}
  settings:
  - set: {index.translog.durability: request}
    default: true
    policy: group
    sync: fdatasync
    syncs: 2
    loses: {process: none, os: none, power: none}
    copies: {n: 2, w: 2, level: synced}
    variant: group
    note: Synced on the primary and on each in-sync replica before the response. Waiting requests share a sync. A second
      sync records the checkpoint.
    source: docs translog.md; TranslogWriter.java syncUpTo()
  - set: {index.translog.durability: async}
    policy: interval
    sync: fdatasync
    loses: {process: 5s, os: 5s, power: 5s}
    copies: {n: 2, w: 2, level: received}
    nearest: async
    note: 'The translog is buffered in the process and replayed only up to the last checkpoint: a crash of the JVM loses
      it too.'
    source: docs translog.md
  grouping:
  - text: 'index.translog.sync_interval = 5s (at least 100ms): interval of async.'
    source: docs translog.md
  traps:
  - text: A bulk request needs one sync, whereas many small requests need many syncs.
    source: docs translog.md
    evidence: derived

- name: OpenSearch
  version: 3.8.0
  source: org.opensearch:opensearch:3.8.0 (sources jar)
  configure: {in: the settings of the index, line: '"{name}": "{value}"'}
  writes: {size: 4KiB, file: growing, evidence: unverified}
  settings:
  - set: {index.translog.durability: request}
    default: true
    policy: group
    sync: fdatasync
    syncs: 2
    loses: {process: none, os: none, power: none}
    copies: {n: 2, w: 2, level: synced}
    variant: group
    note: Synced on the primary and on each in-sync replica before the response. Waiting requests share a sync. A second
      sync records the checkpoint.
    source: index/IndexSettings.java, index/translog/TranslogWriter.java
  - set: {index.translog.durability: async}
    policy: interval
    sync: fdatasync
    loses: {process: 5s, os: 5s, power: 5s}
    copies: {n: 2, w: 2, level: received}
    nearest: async
    note: 'The translog is buffered in the process and replayed only up to the last checkpoint: a crash of the JVM loses
      it too.'
    source: index/IndexSettings.java, index/translog/TranslogWriter.java
  grouping:
  - text: 'index.translog.sync_interval = 5s (at least 100ms): interval of async.'
    source: index/IndexSettings.java, index/translog/TranslogWriter.java
  traps:
  - text: A bulk request needs one sync, whereas many small requests need many syncs.
    source: index/IndexSettings.java, index/translog/TranslogWriter.java
    evidence: derived
  - text: With a remote-backed translog the local sync is skipped; the remote store is the durable copy.
    source: index/translog/TranslogWriter.java
    evidence: derived

- name: ActiveMQ Artemis
  aliases: [artemis, activemq]
  note: This is Artemis. ActiveMQ Classic is another product, with other settings, and is not described here.
  version: 2.44.0
  source: apache/activemq-artemis 2.44.0
  configure: {in: 'broker.xml, element core', line: '<{name}>{value}</{name}>'}
  writes: {size: 4KiB, file: overwritten, source: docs/user-manual/persistence.adoc}
  settings:
  - set: {journal-datasync: 'true', journal-sync-transactional: 'true', journal-sync-non-transactional: 'true'}
    default: true
    policy: group
    sync: fdatasync
    timer: true
    loses: {process: none, os: none, power: none}
    variant: group
    note: Records gather in a timed buffer; the sender waits for its sync.
    source: docs/user-manual/persistence.adoc; ActiveMQDefaultConfiguration.java
  - set: {journal-datasync: 'false'}
    policy: never
    sync: none
    loses: {process: none, os: writeback, power: writeback}
    variant: buffered
    note: Acknowledged when written.
    source: docs/user-manual/persistence.adoc
  - set: {journal-sync-non-transactional (or -transactional): 'false'}
    policy: never
    sync: none
    loses: {process: 3.3ms, os: writeback, power: writeback}
    nearest: buffered
    note: 'Acknowledged from the timed buffer in the process: 0.5 ms with ASYNCIO, 3.3 ms with NIO until it is written.'
    source: docs/user-manual/persistence.adoc; TimedBuffer.java
    evidence: derived
    lines: [<journal-sync-non-transactional>false</journal-sync-non-transactional>]
  - set: {journal-type: MAPPED}
    policy: group
    sync: msync
    timer: true
    loses: {process: none, os: none, power: none}
    variant: mmap-group
    note: ASYNCIO is the choice on Linux with libaio, else NIO.
    source: docs/user-manual/persistence.adoc; MappedFile.java
  - set: {ha-policy: 'replication, one backup'}
    policy: group
    sync: fdatasync
    timer: true
    loses: {process: none, os: none, power: none}
    copies: {n: 2, w: 2, level: received}
    variant: group
    note: The backup appends without waiting for a sync.
    source: ReplicationEndpoint.java
    evidence: derived
    lines: none
  - set: {persistence-enabled: 'false'}
    policy: never
    sync: none
    loses: {process: all, os: all, power: all}
    variant: memory
    source: docs/user-manual/persistence.adoc (zero persistence)
  grouping:
  - text: 'journal-buffer-timeout = 500000 ns (ASYNCIO), 3333333 ns (NIO): how long the buffer gathers; 0 turns it off.'
    source: docs/user-manual/persistence.adoc
  - text: 'journal-buffer-size = 490KiB: size that ends the wait.'
    source: docs/user-manual/persistence.adoc
  traps:
  - text: After a power cut, the journal of 2.57.0 returned complete but unacknowledged records that followed a gap of
      missing records.
    source: results/DATABASES.md
    evidence: tried
  - text: 'A lone sender waits for the timer: about 300 messages a second with NIO, whatever the disk can do.'
    source: docs/user-manual/persistence.adoc
    evidence: derived
  - text: The manual gives journal-max-io a default of 500, the code 4096.
    source: docs/user-manual/persistence.adoc; ActiveMQDefaultConfiguration.java

- name: Chronicle Queue
  aliases: [chronicle]
  version: 5.26ea7 with Chronicle Bytes 2.26ea1
  source: OpenHFT/Chronicle-Queue chronicle-queue-5.26ea7; OpenHFT/Chronicle-Bytes chronicle-bytes-2.26ea1
  configure: {in: the builder of the queue, line: '.{name}(SyncMode.{value})'}
  writes: {size: 4KiB, file: growing, evidence: unverified}
  settings:
  - set: {syncMode: ASYNC}
    default: true
    policy: never
    sync: msync
    loses: {process: none, os: writeback, power: writeback}
    variant: mmap
    note: Calls msync with MS_ASYNC when a mapped chunk is released, which starts no I/O on Linux.
    source: SingleChronicleQueueBuilder.java; chronicle-bytes 2.26ea1 MappedFile.java, MappedBytesStore.java; msync(2)
  - set: {syncMode: NONE}
    policy: never
    sync: none
    loses: {process: none, os: writeback, power: writeback}
    variant: mmap
    source: SingleChronicleQueueBuilder.java; chronicle-bytes 2.26ea1 MappedFile.java, MappedBytesStore.java
  - set: {syncMode: SYNC}
    policy: never
    sync: msync
    loses: {process: none, os: all since the last chunk, power: all since the last chunk}
    nearest: mmap
    note: Does not sync each message. Syncs only when a chunk is released or appender.sync() is called.
    source: SingleChronicleQueueBuilder.java; chronicle-bytes 2.26ea1 MappedFile.java, MappedBytesStore.java
    evidence: derived
  - set: {syncMode: SYNC, ExcerptAppender.sync(): after each message}
    policy: per-commit
    sync: msync
    loses: {process: none, os: none, power: none}
    variant: mmap-sync
    note: Syncs from the last synced page onwards.
    source: StoreAppender.java; SingleChronicleQueueBuilder.java; chronicle-bytes 2.26ea1 MappedFile.java, MappedBytesStore.java
    lines: [.syncMode(SyncMode.SYNC), appender.sync(); // after each message]
  grouping:
  - text: Call sync() after several messages.
    source: StoreAppender.java
  traps:
  - text: After a power cut 2026.4 returned a record that it had not acknowledged, with zeros in place of a sector.
    source: results/DATABASES.md
    evidence: tried
  - text: 'sync() does nothing with syncMode NONE and waits for nothing with ASYNC, the default: set SYNC as well.'
    source: MappedBytesStore.java
    evidence: derived

- name: Aeron Archive
  aliases: [aeron]
  version: 1.52.2
  source: aeron-io/aeron 1.52.2
  configure: {in: the command line of java, line: '-D{name}={value}'}
  writes: {size: 4KiB, file: growing, evidence: unverified}
  settings:
  - set: {aeron.archive.file.sync.level: '0'}
    default: true
    policy: never
    sync: none
    loses: {process: none, os: writeback, power: writeback}
    variant: buffered
    note: The recorded position moves when a block is written.
    source: aeron-archive Archive.java, RecordingWriter.java
  - set: {aeron.archive.file.sync.level: '1'}
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    variant: group
    note: One sync for each block, that is for the messages that arrived together.
    source: aeron-archive Archive.java, RecordingWriter.java
  - set: {aeron.archive.file.sync.level: '2'}
    policy: group
    sync: fsync
    loses: {process: none, os: none, power: none}
    nearest: group
    note: Also syncs file metadata.
    source: aeron-archive Archive.java, RecordingWriter.java
  - set: {'Aeron Cluster, aeron.archive.file.sync.level': '0'}
    policy: never
    sync: none
    loses: {process: none, os: writeback, power: writeback}
    copies: {n: 3, w: 2, level: written}
    variant: buffered
    note: 'Aeron Cluster with the defaults: a majority has recorded it, not synced it.'
    source: aeron-cluster ConsensusModule.java, ConsensusModuleAgent.java, ClusterMember.quorumPosition()
    evidence: derived
    lines: [-Daeron.archive.file.sync.level=0]
  grouping:
  - text: The messages returned by one poll form one block.
    source: RecordingWriter.java
  traps:
  - text: After a power cut, 1.51.0 returned a corrupt, unacknowledged record although checksums were enabled.
    source: results/DATABASES.md
    evidence: tried
  - text: aeron.archive.catalog.file.sync.level must not be lower than the level of the files, or the archive refuses
      to start.
    source: Archive.java

- name: NATS JetStream
  aliases: [nats, jetstream]
  version: 2.14.5
  source: nats-io/nats-server v2.14.5; nats-io/nats.docs @98856081
  configure: {in: 'nats-server.conf, section jetstream', line: '{name}: {value}'}
  writes: {size: 4KiB, file: growing, evidence: unverified}
  settings:
  - set: {sync_interval: 2m}
    default: true
    policy: interval
    sync: fsync
    loses: {process: none, os: 2min, power: 2min}
    copies: {n: 1, w: 1, level: written}
    variant: async
    note: Written before the acknowledgement, synced every two minutes.
    source: server/filestore.go, server/stream.go v2.14.5; nats.docs nats-concepts/jetstream/README.md
  - set: {sync_interval: 2m, num_replicas (stream): '3'}
    policy: interval
    sync: fsync
    loses: {process: none, os: 2min, power: 2min}
    copies: {n: 3, w: 2, level: written}
    variant: async
    note: A majority has written it. One server that lost its cache and one that never had the message can form a new
      majority without it.
    source: server/filestore.go, server/stream.go v2.14.5; nats.docs nats-concepts/jetstream/README.md
    lines: ['sync_interval: 2m']
  - set: {sync_interval: always}
    policy: per-commit
    sync: fsync
    loses: {process: none, os: none, power: none}
    variant: sync-full
    note: Applies to the whole server.
    source: server/filestore.go, server/stream.go v2.14.5; nats.docs nats-concepts/jetstream/README.md
  - set: {persist_mode (stream): async}
    policy: interval
    sync: fsync
    loses: {process: 8ms, os: 2min, power: 2min}
    copies: {n: 1, w: 1, level: received}
    nearest: async
    note: 'May be acknowledged before it is written. One replica only; overrides sync_interval: always.'
    source: server/filestore.go, server/stream.go v2.14.5
    lines: none
  - set: {storage (stream): memory}
    policy: never
    sync: none
    loses: {process: all, os: all, power: all}
    variant: memory
    source: nats.docs nats-concepts/jetstream/streams.md
    lines: none
  grouping:
  - text: Publish in batches.
  traps:
  - text: The documentation itself describes how a replicated stream with the default interval can lose acknowledged messages
      after one server loses power.
    source: nats.docs nats-concepts/jetstream/README.md

- name: Apache Ratis
  aliases: [ratis]
  version: 3.2.2
  source: apache/ratis ratis-3.2.2; behaviour as Ackmark found it with 3.3.0
  configure: {in: the RaftProperties of the server, line: '{name}={value}'}
  writes: {size: 4KiB, file: overwritten, evidence: unverified}
  settings:
  - set: {raft.server.log.async-flush.enabled: 'false', raft.server.log.unsafe-flush.enabled: 'false'}
    default: true
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    copies: {n: 3, w: 2, level: synced}
    variant: group
    source: ratis-docs configurations.md; RaftServerConfigKeys.java; Ackmark quorum/.../RatisSync.java (counted and held
      syncs)
  - set: {raft.server.log.async-flush.enabled: 'true'}
    policy: interval
    sync: fdatasync
    loses: {process: none, os: what one sync covers, power: what one sync covers}
    copies: {n: 3, w: 2, level: written}
    nearest: async
    note: Entries written after a sync began may be counted as synced. After a failed sync, the loss window is
      unbounded.
    source: Ackmark quorum/.../RatisSync.java (counted and held syncs)
  - set: {raft.server.log.unsafe-flush.enabled: 'true'}
    policy: interval
    sync: fdatasync
    loses: {process: none, os: what the queued syncs cover, power: what the queued syncs cover}
    copies: {n: 3, w: 2, level: written}
    nearest: async
    note: Commits do not wait for the sync.
    source: Ackmark quorum/.../RatisSync.java (counted and held syncs)
  - set: {raft.server.log.use.memory: 'true'}
    policy: never
    sync: none
    loses: {process: all, os: all, power: all}
    copies: {n: 3, w: 2, level: received}
    variant: memory
    note: For tests; votes are forgotten as well.
    source: ratis-docs configurations.md; RaftServerConfigKeys.java; Ackmark quorum/.../RatisSync.java (counted and held
      syncs)
  grouping:
  - text: 'raft.server.log.force.sync.num = 128: entries after which a sync is forced.'
    source: ratis-docs configurations.md; RaftServerConfigKeys.java

- name: H2
  version: 2.4.240; the loss of synced commits was seen with 2.5.252
  source: h2database/h2database version-2.4.240
  configure: {in: SQL, line: 'SET {name} {value};'}
  writes: {size: 4KiB, file: growing, evidence: unverified}
  settings:
  - set: {WRITE_DELAY: '500'}
    default: true
    policy: interval
    sync: none
    loses: {process: 'half a second, or more in a file older than 45 s', os: writeback, power: writeback}
    nearest: buffered
    note: Data is written every half second, and commits never sync (compaction sometimes does). The manual gives a loss
      window of just over a second, but the actual window depends on kernel write-back.
    source: org/h2/res/help.csv; org/h2/mvstore/{FileStore,RandomAccessStore,SingleFileStore}.java; strace
    evidence: tried
  - set: {WRITE_DELAY: '0'}
    policy: never
    sync: none
    loses: {process: commits of a file older than 45 s, os: writeback, power: writeback}
    nearest: buffered
    note: 'Each commit is written, still not synced. Counted: 20 commits, 20 writes, no sync.'
    source: mvstore/tx/TransactionStore.java; org/h2/mvstore/{FileStore,RandomAccessStore,SingleFileStore}.java; strace
    evidence: tried
  - set: {WRITE_DELAY: '0', CHECKPOINT SYNC: after each commit}
    policy: per-commit
    sync: fsync
    loses: {process: commits of a file older than 45 s, os: commits of a file older than 45 s,
      power: commits of a file older than 45 s}
    nearest: sync-full
    note: 'Meant to be durable, and needs admin rights. But once space in the file is reused, a copy of the file taken right
      after the sync may lack the commit: 87 of 150 did with 2.5.252, and none in a new file.'
    source: org/h2/res/help.csv; mvstore/db/Store.java;
      results/recorded/database-failures/H2Sql.java
    evidence: tried
    lines: [SET WRITE_DELAY 0;, CHECKPOINT SYNC; -- after each commit]
  traps:
  - text: 'MVStore 2.5.252 misses commits after sync() or CHECKPOINT SYNC once it reuses space, which begins after 45 s.
      A kill is enough. The measured power cuts show no loss only because their runs are shorter.'
    source: results/DATABASES.md
    evidence: tried
  - text: RETENTION_TIME (45 s) assumes that the kernel has written old data by then; lower values risk the database itself
      after a power loss.
    source: org/h2/res/help.csv
