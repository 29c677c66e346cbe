# The durability settings of common systems in Ackmark's terms: the data behind `ackmark explain` and `ackmark check`.
# benchmarks/docs/system-files.md says what each key means.

systems:

- name: PostgreSQL
  aliases: [postgres, pg]
  version: 15.20; the defaults and the sync of a commit also hold for 18.6
  source: Debian postgresql-doc-15 15.20; postgresql.conf.sample and strace of 18.6 from conda-forge; postgres/postgres
    src/backend/utils/misc/guc_parameters.dat @1d92e0c2cc47
  configure:
    in: postgresql.conf; UNLOGGED in SQL
    see: https://www.postgresql.org/docs/15/runtime-config-wal.html
    warning: Turning fsync back on does not protect what was written while it was off. Run sync afterwards.
  writes: {size: 8KiB, file: overwritten, source: 'doc 15.20: runtime-config-wal (wal_init_zero, wal_recycle),
      runtime-config-preset (wal_block_size)'}
  defaults: {synchronous_standby_names: empty}
  settings:
  - set: {synchronous_commit: 'on'}
    also: [synchronous_commit=true, synchronous_commit=1, fsync=on, fsync=true, fsync=1, full_page_writes=on,
      full_page_writes=true, full_page_writes=1, wal_sync_method=fdatasync, synchronous_commit=local,
      synchronous_commit=yes, fsync=yes, full_page_writes=yes,
      synchronous_commit=remote_write, synchronous_commit=remote_apply]
    default: true
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    when: with fsync and full_page_writes on (the defaults); on macOS only with wal_sync_method=fsync_writethrough
    variant: group
    note: The acknowledgement waits until the log is flushed; backends that wait share one flush. Without a
      synchronous standby, local, remote_write and remote_apply do the same.
    source: 'doc 15.20: runtime-config-wal'
  - set: {synchronous_commit: 'off'}
    also: [synchronous_commit=false, synchronous_commit=0, synchronous_commit=no]
    policy: interval
    sync: fdatasync
    loses: {process: 600ms, os: 600ms, power: 600ms}
    when: with the default wal_writer_delay of 200ms
    nearest: async
    note: A server crash can lose commits too, even with fsync=on. The loss window is 3 x wal_writer_delay. The database
      stays consistent. Can be set per transaction.
    source: 'doc 15.20: runtime-config-wal, wal-async-commit'
  - set: {synchronous_commit: 'on', synchronous_standby_names: one standby}
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    when: with fsync on; the second copy needs a standby named in synchronous_standby_names
    copies: {n: 2, w: 2, level: synced}
    variant: group
    note: Also waits until the standby has flushed.
    source: 'doc 15.20: runtime-config-wal'
  - set: {synchronous_commit: remote_apply, synchronous_standby_names: one standby}
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    when: with fsync on; the second copy needs a standby named in synchronous_standby_names
    copies: {n: 2, w: 2, level: synced}
    variant: group
    note: Also waits until the standby has flushed and replayed the commit, so reads on the standby see it.
    source: 'doc 15.20: runtime-config-wal'
  - set: {synchronous_commit: remote_write, synchronous_standby_names: one standby}
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    when: on the primary, with fsync on; the second copy needs a standby named in synchronous_standby_names
    copies: {n: 2, w: 2, level: written}
    variant: group
    note: The commit is flushed on the primary but only written on the standby. It may be lost if the primary is lost
      and the standby's OS crashes.
    source: 'doc 15.20: runtime-config-wal'
  - set: {synchronous_commit: local, synchronous_standby_names: one standby}
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    when: on the primary, with fsync on
    copies: {n: 2, w: 1, level: synced}
    variant: group
    note: Does not wait for the standby, so a failover may lose the commit.
    source: 'doc 15.20: runtime-config-wal'
  - set: {fsync: 'off'}
    also: [fsync=false, fsync=0, fsync=no]
    damages: true
    policy: never
    sync: none
    loses: {process: none, os: writeback, power: writeback}
    nearest: buffered
    note: An OS crash or a power loss may corrupt the cluster beyond repair. With synchronous_commit off, a server crash
      loses commits too.
    source: 'doc 15.20: runtime-config-wal'
  - set: {full_page_writes: 'off'}
    also: [full_page_writes=false, full_page_writes=0, full_page_writes=no]
    damages: true
    policy: group
    sync: fdatasync
    loses: {process: none, os: 'any page, by tearing it', power: 'any page, by tearing it'}
    nearest: group
    note: A page half written at the crash cannot be rebuilt from the log. Safe only where the file system never tears
      an 8 KiB write. With synchronous_commit off, a server crash loses commits too.
    source: 'doc 15.20: runtime-config-wal'
  - set: {wal_sync_method: open_datasync}
    also: [wal_sync_method=open_sync]
    policy: group
    sync: O_DSYNC
    loses: {process: none, os: none, power: none}
    when: with fsync and synchronous_commit on; not on macOS, nor on Windows with the drive's write cache on
    nearest: dsync
    note: The default where it is supported, except on Linux and FreeBSD. open_sync is the same with O_SYNC.
    source: 'doc 15.20: runtime-config-wal, wal-reliability'
  - set: {wal_sync_method: fsync}
    policy: group
    sync: fsync
    loses: {process: none, os: none, power: none}
    when: with fsync and synchronous_commit on; not on macOS
    nearest: group
    source: 'doc 15.20: runtime-config-wal, wal-reliability'
  - set: {CREATE UNLOGGED TABLE: per table}
    policy: never
    sync: none
    loses: {process: all, os: all, power: all}
    nearest: memory
    note: Emptied after any crash; survives only a clean shutdown.
    source: 'doc 15.20: sql-createtable'
  grouping:
  - text: 'commit_delay = 0 (microseconds): delay before a flush, so that other commits can join it.'
    source: 'doc 15.20: runtime-config-wal'
  - text: 'commit_siblings = 5: minimum number of other open transactions for the delay to apply.'
    source: 'doc 15.20: runtime-config-wal'
  - text: 'wal_writer_delay = 200ms: interval for commits with synchronous_commit=off.'
    source: 'doc 15.20: runtime-config-wal'
  - text: 'wal_writer_flush_after = 1MB: volume that makes the log writer flush sooner.'
    source: 'doc 15.20: runtime-config-wal'
  traps:
  - text: 'macOS: the default leaves data in the drive cache; wal_sync_method=fsync_writethrough empties it.'
    source: 'doc 15.20: wal-reliability, runtime-config-wal'
  - text: A commit may wait for ever when fewer synchronous standbys are connected than it asks for.
    source: 'doc 15.20: warm-standby'
  - text: data_sync_retry=on goes on after a failed sync of a data file, although the kernel may have dropped the pages;
      the default (off) panics and replays the log.
    source: 'doc 15.20: runtime-config-error-handling'

- name: MySQL
  aliases: [innodb, mysql/innodb]
  version: 9.x; the defaults and the syncs of a commit were checked with 9.6.0
  source: mysql/mysql-server storage/innobase/handler/ha_innodb.cc @312d9ed741ee, sql/sys_vars.cc @312d9ed741ee;
    mysqld --verbose --help and strace of 9.6.0 from conda-forge
  configure:
    in: my.cnf, section [mysqld]
    see: https://dev.mysql.com/doc/refman/8.4/en/innodb-parameters.html#sysvar_innodb_flush_log_at_trx_commit
    warning: The rpl_semi_sync variables exist only after their plugins are installed, on the source and the replica.
  writes: {size: 4KiB, file: overwritten, evidence: unverified}
  settings:
  - set: {innodb_flush_log_at_trx_commit: '1', sync_binlog: '1'}
    also: [innodb_doublewrite=ON, innodb_doublewrite=1, innodb_doublewrite=true]
    default: true
    policy: group
    sync: fdatasync
    syncs: 2
    loses: {process: none, os: none, power: none}
    when: in InnoDB tables, with innodb_doublewrite on (the default)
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
      the binary log, recovery rolls the transaction back.
    source: trx_commit_in_memory() in storage/innobase/trx/trx0trx.cc; flush stage in sql/binlog.cc (copies of 8.x)
    evidence: derived
  - set: {innodb_flush_log_at_trx_commit: '1', sync_binlog: N (N > 1)}
    policy: group
    sync: fdatasync
    loses: {process: none, os: N-1 groups, power: N-1 groups}
    nearest: group
    note: Commits not yet synced to the binary log have the same risk as with sync_binlog=0.
    source: sql/sys_vars.cc @312d9ed741ee; trx_commit_in_memory() in storage/innobase/trx/trx0trx.cc; flush stage in
      sql/binlog.cc (copies of 8.x)
    evidence: derived
  - set: {innodb_flush_log_at_trx_commit: '2', sync_binlog: '1'}
    policy: group
    sync: fdatasync
    loses: {process: none, os: 1s, power: 1s}
    nearest: group
    note: The result of setting only innodb_flush_log_at_trx_commit=2. Each group still waits for the binary log sync
      (100 commits, 100 syncs in 9.6.0). The tables may lose commits that the binary log has. The 1 s is not
      guaranteed.
    source: storage/innobase/handler/ha_innodb.cc @312d9ed741ee; sql/sys_vars.cc @312d9ed741ee
    evidence: derived
  - set: {innodb_flush_log_at_trx_commit: '2', sync_binlog: '0'}
    policy: interval
    sync: fdatasync
    loses: {process: none, os: 1s, power: 1s}
    variant: async
    note: Written at each commit, synced each innodb_flush_log_at_timeout. The interval is not guaranteed. Commits do
      not sync the binary log, so it may lose more than the tables.
    source: storage/innobase/handler/ha_innodb.cc @312d9ed741ee; sql/sys_vars.cc @312d9ed741ee
  - set: {innodb_flush_log_at_trx_commit: '0', sync_binlog: '1'}
    policy: group
    sync: fdatasync
    loses: {process: 1s, os: 1s, power: 1s}
    nearest: group
    note: The result of setting only innodb_flush_log_at_trx_commit=0. Each group still waits for the binary log sync.
      The 1 s is not guaranteed.
    source: storage/innobase/handler/ha_innodb.cc @312d9ed741ee; sql/sys_vars.cc @312d9ed741ee
    evidence: derived
  - set: {innodb_flush_log_at_trx_commit: '0', sync_binlog: '0'}
    policy: interval
    sync: fdatasync
    loses: {process: 1s, os: 1s, power: 1s}
    nearest: async
    note: A commit does not wait for the redo log to be written, so a kill loses commits too. The 1 s is not
      guaranteed.
    source: storage/innobase/handler/ha_innodb.cc @312d9ed741ee; sql/sys_vars.cc @312d9ed741ee
  - set: {skip-log-bin: 'on', innodb_flush_log_at_trx_commit: '1'}
    also: [skip_log_bin=on]
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    when: in InnoDB tables, with innodb_doublewrite on (the default)
    variant: group
    note: Without a binary log, each commit group needs only one sync.
    source: storage/innobase/handler/ha_innodb.cc @312d9ed741ee
    evidence: derived
  - set: {rpl_semi_sync_source_enabled: 'ON'}
    also: [rpl_semi_sync_source_enabled=1]
    policy: group
    sync: fdatasync
    syncs: 2
    loses: {process: none, os: none, power: none}
    when: on the source, with innodb_flush_log_at_trx_commit=1 and sync_binlog=1; the second copy needs a replica with
      rpl_semi_sync_replica_enabled that answers in time
    copies: {n: 2, w: 2, level: written}
    variant: group
    note: One replica has the events in its relay log, which it syncs only every 10,000 events (sync_relay_log).
    source: plugin/semisync/semisync_source_plugin.cc (copies of 8.4); sql/sys_vars.cc @312d9ed741ee
    evidence: derived
  - set: {innodb_doublewrite: 'OFF'}
    also: [innodb_doublewrite=0, innodb_doublewrite=false, skip-innodb-doublewrite=on]
    damages: true
    policy: group
    sync: fdatasync
    syncs: 2
    loses: {process: 'any page, by tearing it', os: 'any page, by tearing it', power: 'any page, by tearing it'}
    nearest: group
    note: Recovery has no good copy of a page that was half written at the crash. The manual counts an unexpected exit
      of mysqld among such crashes.
    source: 'manual 8.4: innodb-doublewrite-buffer'
  grouping:
  - text: 'binlog_group_commit_sync_delay = 0 (microseconds, at most 1,000,000): wait before the binary log is synced.'
    source: mysql-test/suite/sys_vars/r/binlog_group_commit_sync_delay_basic.result
  - text: 'binlog_group_commit_sync_no_delay_count = 0: transactions that end the wait early.'
    source: mysql-test/suite/sys_vars/r/binlog_group_commit_sync_no_delay_count_basic.result
  - text: 'innodb_flush_log_at_timeout = 1 (seconds, at most 2700): interval for the values 0 and 2.'
    source: storage/innobase/handler/ha_innodb.cc @312d9ed741ee
  traps:
  - text: With the binary log on, setting only one of the two sync options to 1 is not enough.
    source: trx_commit_in_memory() in storage/innobase/trx/trx0trx.cc; flush stage in sql/binlog.cc (copies of 8.x)
    evidence: derived
  - text: Semi-synchronous replication becomes asynchronous after rpl_semi_sync_source_timeout (10 s) without an answer.
    source: 'manual 9.4: replication-semisync-interface'
  - text: innodb_flush_method=O_DIRECT, the default on Unix since 8.4 where it is supported, bypasses the page cache for
      data files. It does not change when commits are synced. O_DIRECT_NO_FSYNC may lose data if the redo log and the
      data files are on different devices.
    source: 'manual: innodb-parameters (copy)'

- name: MariaDB
  aliases: [mariadb server]
  version: up to 13.0
  source: mariadb-corporation/mariadb-docs @97b0d93e2 (2026-08-22)
  configure:
    in: my.cnf, section [mariadb]
    see: https://mariadb.com/docs/server/server-usage/storage-engines/innodb/innodb-system-variables
    warning: Set sync_binlog=1 when you enable the binary log. Switching to binlog_storage_engine=innodb starts an empty
      binary log and ignores the old files; replicas must use GTIDs, and should be upgraded to 12.3 first.
  writes: {size: 4KiB, file: overwritten, evidence: unverified}
  defaults: {sync_binlog: '0', rpl_semi_sync_master_enabled: 'OFF'}
  settings:
  - set: {innodb_flush_log_at_trx_commit: '1', log_bin: 'OFF'}
    ignores: [sync_binlog, rpl_semi_sync_master_enabled]
    default: true
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    when: in InnoDB tables, with innodb_doublewrite on (the default)
    variant: group
    note: One sync for each group.
    source: innodb-system-variables.md; storage-io-buffering-and-persistence.md
  - set: {innodb_flush_log_at_trx_commit: '1', sync_binlog: '0', log_bin: 'ON'}
    also: [log_bin=any name]
    policy: group
    sync: fdatasync
    loses: {process: none, os: the newest groups, power: the newest groups}
    nearest: group
    note: The result of only enabling the binary log. sync_binlog defaults to 0, so an OS crash may lose commits, even
      in InnoDB tables.
    source: binary-log-group-commit-and-innodb-flushing-performance.md
  - set: {innodb_flush_log_at_trx_commit: '1', sync_binlog: '1', log_bin: 'ON'}
    policy: group
    sync: fdatasync
    syncs: 2
    loses: {process: none, os: none, power: none}
    when: in InnoDB tables, with innodb_doublewrite on (the default)
    variant: group
    note: The setting for a primary.
    source: binary-log-group-commit-and-innodb-flushing-performance.md
  - set: {innodb_flush_log_at_trx_commit: '2'}
    policy: interval
    sync: fdatasync
    loses: {process: none, os: 1s, power: 1s}
    variant: async
    note: Synced each innodb_flush_log_at_timeout. A binary log with sync_binlog=1 still costs each group a sync.
    source: innodb-system-variables.md; group-commit-for-the-binary-log.md
  - set: {innodb_flush_log_at_trx_commit: '0'}
    policy: interval
    sync: fdatasync
    loses: {process: 1s, os: 1s, power: 1s}
    nearest: async
    note: The log is written only once a second, so killing the server also loses commits.
    source: innodb-system-variables.md
  - set: {binlog_storage_engine: innodb (12.3 and later)}
    also: [binlog_storage_engine=innodb]
    ignores: [log_bin, sync_binlog]
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    when: since 12.3, with log_bin and innodb_flush_log_at_trx_commit=1
    variant: group
    note: The redo log also protects the binary log, so one sync covers both, and sync_binlog is ignored.
    source: innodb-based-binary-log.md
  - set: {innodb_log_file_write_through: ON (11.0 and later)}
    also: [innodb_log_file_write_through=ON, innodb_log_file_write_through=1]
    policy: group
    sync: O_DIRECT|O_DSYNC
    loses: {process: none, os: none, power: none}
    when: since 11.0, with innodb_flush_log_at_trx_commit=1, and with sync_binlog=1 if the binary log is on
    nearest: group-direct
    note: Each write to the redo log is durable without a separate sync.
    source: innodb-flush-method.md; storage-io-buffering-and-persistence.md
  - set: {rpl_semi_sync_master_enabled: 'ON', sync_binlog: '1', log_bin: 'ON'}
    also: [rpl_semi_sync_master_enabled=1]
    policy: group
    sync: fdatasync
    syncs: 2
    loses: {process: none, os: none, power: none}
    when: on the primary, with innodb_flush_log_at_trx_commit=1; the second copy needs a replica with
      rpl_semi_sync_slave_enabled that answers in time
    copies: {n: 2, w: 2, level: written}
    variant: group
    note: Waits for one replica's relay log, by default after the commit is already visible (AFTER_COMMIT). A replica
      that uses GTIDs discards its relay log when it restarts.
    source: semisynchronous-replication.md
    evidence: derived
  grouping:
  - text: 'binlog_commit_wait_count = 0 (no wait): transactions to gather.'
    source: replication-and-binary-log-system-variables.md
  - text: 'binlog_commit_wait_usec = 100000: longest wait, if the count is not 0.'
    source: replication-and-binary-log-system-variables.md
  - text: 'innodb_flush_log_at_timeout = 1 (seconds, 0 to 2700): interval for the values 0 and 2.'
    source: innodb-system-variables.md
  traps:
  - text: 'The default differs from MySQL: sync_binlog is 0 in MariaDB and 1 in MySQL.'
    source: replication-and-binary-log-system-variables.md
  - text: Semi-synchronous replication becomes asynchronous after 10 s without an answer.
    source: semisynchronous-replication.md
  - text: 'SET GLOBAL innodb_log_file_buffering or ..._write_through may be ignored silently while the log is being
      resized: read the value back.'
    source: innodb-flush-method.md
  - text: The manual says that innodb_flush_log_at_trx_commit=3 has not worked correctly since 10.2.
    source: innodb-system-variables.md
  - text: innodb_doublewrite=OFF (or 0) is safe only where a write of a whole page is atomic.
    source: innodb-system-variables.md
  - text: innodb_flush_method=O_DIRECT is the default since 10.6, and does not change when commits are synced. The
      variable is deprecated since 11.0.
    source: innodb-flush-method.md; innodb-system-variables.md

- name: SQLite
  aliases: [sqlite3]
  version: 3.40.1; the defaults and the number of syncs also hold for 3.53.4
  source: Debian sqlite3-doc 3.40.1; sqlite/sqlite src/pager.c (copies); strace of 3.53.4 from conda-forge
  configure:
    in: PRAGMA statements, on each connection; only journal_mode=WAL is stored in the file
    see: https://www.sqlite.org/pragma.html#pragma_synchronous
    warning: In WAL mode, the -wal file is part of the database. Copying or moving the database without it may lose
      commits or corrupt the database.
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
    note: 'Deleting the journal commits the transaction, but FULL does not sync the directory afterwards. On some file
      systems the journal may reappear after a crash and roll back the latest transaction. Syncs counted: journal,
      directory, journal, database.'
    source: 'doc 3.40.1: pragma.html; pager_end_transaction() in src/pager.c; strace'
    evidence: tried
  - set: {journal_mode: DELETE, synchronous: EXTRA}
    also: [synchronous=3]
    policy: per-commit
    sync: fdatasync
    syncs: 5
    loses: {process: none, os: none, power: none}
    when: except on macOS without fullfsync=ON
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
    when: except on macOS without fullfsync=ON
    variant: sync
    note: Syncs the emptied journal, so it cannot come back.
    source: pager_end_transaction() in src/pager.c; strace
    evidence: tried
  - set: {journal_mode: WAL, synchronous: FULL}
    also: [synchronous=2, synchronous=EXTRA, synchronous=3]
    policy: per-commit
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    when: except on macOS without fullfsync=ON
    variant: sync
    note: The result of setting only journal_mode=WAL, unless the library was built with another default.
    source: 'doc 3.40.1: pragma.html, wal.html; strace'
    evidence: tried
  - set: {journal_mode: WAL, synchronous: NORMAL}
    also: [synchronous=1]
    policy: never
    sync: fdatasync
    loses: {process: none, os: all since the last checkpoint, power: all since the last checkpoint}
    nearest: buffered
    note: Syncs only around checkpoints. The database stays consistent, but the newest commits may be gone.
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
    when: unless journal_mode is MEMORY or OFF
    nearest: buffered
    note: An OS crash or a power loss may corrupt the database, in WAL mode too.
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
  - text: Without HAVE_FDATASYNC at build time every sync is an fsync. Debian's library calls fdatasync, that of
      conda-forge fsync.
    source: 'doc 3.40.1: compile.html; strace'
  - text: After a failed write, ext4 in Linux 6.18 loses later commits although their syncs succeed; 7.3 does not. On
      such a kernel, stop writing after a disk I/O error, or mount with data_err=abort.
    source: results/DATABASES.md

- name: Redis
  version: 7.4.1; the defaults and appendfsync always also hold for 8.8.0
  source: redis/redis 7.4.1; redis/redis-doc @10442244; redis/docs
    content/operate/oss_and_stack/management/persistence.md @18ed6ceb2598; CONFIG GET and strace of 8.8.0 from
    conda-forge
  configure:
    in: redis.conf or CONFIG SET; the client sends WAIT and WAITAOF
    see: https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/
    warning: Switching appendonly on in the file and restarting empties a server that has only a snapshot. Run BGSAVE,
      and back up the snapshot once it is written. Run CONFIG SET appendfsync with your value, and then
      CONFIG SET appendonly yes. Wait until INFO persistence shows aof_rewrite_in_progress:0,
      aof_rewrite_scheduled:0 and aof_last_bgrewrite_status:ok. Only then change the file too.
  writes: {size: 4KiB, file: growing, evidence: unverified}
  defaults: {appendfsync: everysec, no-appendfsync-on-rewrite: 'no'}
  settings:
  - set: {appendonly: 'no', save: 3600 1 300 100 60 10000}
    also: [save=another interval]
    ignores: [appendfsync, no-appendfsync-on-rewrite]
    default: true
    policy: interval
    sync: none
    loses: {process: 1h, os: 1h, power: 1h}
    nearest: memory
    note: 'There is no log, so appendfsync has no effect. A snapshot follows an hour with one change, 5 minutes with
      100, or a minute with 10,000, and takes time itself.'
    source: redis.conf 7.4.1
  - set: {appendonly: 'no', save: '""'}
    ignores: [appendfsync, no-appendfsync-on-rewrite]
    policy: never
    sync: none
    loses: {process: all, os: all, power: all}
    variant: memory
    note: No log and no automatic snapshots.
    source: redis.conf 7.4.1
  - set: {appendonly: 'yes', appendfsync: everysec}
    also: [no-appendfsync-on-rewrite=no]
    ignores: [save]
    policy: interval
    sync: fdatasync
    loses: {process: 2s, os: 2s, power: 2s}
    nearest: async
    note: 'The default once appendonly is on. The manual says that 1 s may be lost. The source allows 2 s: while a sync
      runs, it postpones log writes that long but still replies. A slow sync can make a power loss cost more. Kills of
      7.0.15 lost nothing with normal syncs, and 0.4 to 0.7 s with each sync delayed by 1.5 s.'
    source: persistence.md; src/aof.c 7.4.1 flushAppendOnlyFile()
    evidence: tried
  - set: {appendonly: 'yes', appendfsync: always}
    also: [no-appendfsync-on-rewrite=no]
    ignores: [save]
    when: unless no-appendfsync-on-rewrite is switched on
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    variant: group
    note: All commands in one event loop iteration share one sync, before their replies are sent.
    source: src/aof.c 7.4.1 flushAppendOnlyFile()
  - set: {appendonly: 'yes', appendfsync: 'no'}
    also: [no-appendfsync-on-rewrite=no]
    ignores: [save]
    policy: never
    sync: none
    loses: {process: none, os: writeback, power: writeback}
    variant: buffered
    note: Written before the reply; the kernel decides when it reaches the disk.
    source: src/aof.c 7.4.1 flushAppendOnlyFile()
  - set: {appendonly: 'yes', no-appendfsync-on-rewrite: 'yes'}
    ignores: [save]
    policy: never
    sync: none
    loses: {process: 2s, os: writeback, power: writeback}
    nearest: buffered
    note: No sync while a snapshot or rewrite runs, even with appendfsync always. A kill loses writes only with
      everysec.
    source: src/aof.c 7.4.1 flushAppendOnlyFile()
    evidence: derived
  - set: {appendonly: 'yes', appendfsync: everysec, WAIT: 1 0 after each write}
    when: with a replica
    policy: interval
    sync: fdatasync
    loses: {process: 2s, os: 2s, power: 2s}
    copies: {n: 2, w: 2, level: received}
    nearest: async
    note: Waits until one replica has received the write, not for a sync. A failover may still lose it.
    source: redis-doc commands/wait.md
    evidence: derived
  - set: {appendonly: 'yes', appendfsync: everysec, WAITAOF: 1 1 0 after each write}
    when: since 7.2, with a replica that has appendonly yes
    policy: interval
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    copies: {n: 2, w: 2, level: synced}
    nearest: async
    note: Waits for the next sync on the primary and on one replica; check the returned counts. A failover to another
      replica may still lose the write.
    source: redis-doc commands/waitaof.md; src/commands/waitaof.json
  grouping:
  - text: Each event loop iteration forms one commit group; pipelining makes larger groups.
    source: persistence.md
  traps:
  - text: 'A power loss may leave zeros at the end of the log, in what appendfsync had not synced yet. The server then
      does not start, in spite of aof-load-truncated, until redis-check-aof --fix has run. Since 8.4
      aof-load-corrupt-tail-max-size (0, so off) lets it cut such a tail off.'
    source: redis/redis issue 5177, pull request 14349; release notes of 8.4-RC1; zeros appended to a log of 8.8.0
  - text: 'Replication is asynchronous, and min-replicas-to-write (0) only refuses writes beforehand: a failover loses
      what the replica had not received.'
    source: redis.conf 7.4.1
  - text: With appendfsync everysec, aof_delayed_fsync counts how often a log write was postponed for the full 2 s.
    source: src/aof.c 7.4.1
    evidence: derived

- name: Valkey
  version: 8.0.1
  source: valkey-io/valkey 8.0.1; valkey-io/valkey-doc topics/persistence.md @2973924cc804
  configure:
    in: valkey.conf or CONFIG SET; the client sends WAIT and WAITAOF
    see: https://valkey.io/topics/persistence
    warning: Switching appendonly on in the file and restarting can empty a server that has only a snapshot. Run BGSAVE,
      and back up the snapshot once it is written. Run CONFIG SET appendfsync with your value, and then
      CONFIG SET appendonly yes. Wait until INFO persistence shows aof_rewrite_in_progress:0,
      aof_rewrite_scheduled:0 and aof_last_bgrewrite_status:ok. Only then change the file too.
  writes: {size: 4KiB, file: growing, evidence: unverified}
  defaults: {appendfsync: everysec, no-appendfsync-on-rewrite: 'no'}
  settings:
  - set: {appendonly: 'no', save: 3600 1 300 100 60 10000}
    also: [save=another interval]
    ignores: [appendfsync, no-appendfsync-on-rewrite]
    default: true
    policy: interval
    sync: none
    loses: {process: 1h, os: 1h, power: 1h}
    nearest: memory
    note: 'There is no log, so appendfsync has no effect. A snapshot follows an hour with one change, 5 minutes with
      100, or a minute with 10,000, and takes time itself.'
    source: valkey.conf 8.0.1
  - set: {appendonly: 'no', save: '""'}
    ignores: [appendfsync, no-appendfsync-on-rewrite]
    policy: never
    sync: none
    loses: {process: all, os: all, power: all}
    variant: memory
    note: No log and no automatic snapshots.
    source: valkey.conf 8.0.1
  - set: {appendonly: 'yes', appendfsync: everysec}
    also: [no-appendfsync-on-rewrite=no]
    ignores: [save]
    policy: interval
    sync: fdatasync
    loses: {process: 2s, os: 2s, power: 2s}
    nearest: async
    note: 'The default once appendonly is on. The manual says that 1 s may be lost. The source allows 2 s: while a sync
      runs, it postpones log writes that long but still replies. A slow sync can make a power loss cost more.'
    source: topics/persistence.md; src/aof.c 8.0.1 flushAppendOnlyFile()
    evidence: derived
  - set: {appendonly: 'yes', appendfsync: always}
    also: [no-appendfsync-on-rewrite=no]
    ignores: [save]
    when: unless no-appendfsync-on-rewrite is switched on
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    variant: group
    note: All commands in one event loop iteration share one sync, before their replies are sent.
    source: src/aof.c 8.0.1 flushAppendOnlyFile()
  - set: {appendonly: 'yes', appendfsync: 'no'}
    also: [no-appendfsync-on-rewrite=no]
    ignores: [save]
    policy: never
    sync: none
    loses: {process: none, os: writeback, power: writeback}
    variant: buffered
    note: Written before the reply; the kernel decides when it reaches the disk.
    source: src/aof.c 8.0.1 flushAppendOnlyFile()
  - set: {appendonly: 'yes', no-appendfsync-on-rewrite: 'yes'}
    ignores: [save]
    policy: never
    sync: none
    loses: {process: 2s, os: writeback, power: writeback}
    nearest: buffered
    note: No sync while a snapshot or rewrite runs, even with appendfsync always. A kill loses writes only with
      everysec.
    source: src/aof.c 8.0.1 flushAppendOnlyFile()
    evidence: derived
  - set: {appendonly: 'yes', appendfsync: everysec, WAIT: 1 0 after each write}
    when: with a replica
    policy: interval
    sync: fdatasync
    loses: {process: 2s, os: 2s, power: 2s}
    copies: {n: 2, w: 2, level: received}
    nearest: async
    note: Waits until one replica has received the write, not for a sync. A failover may still lose it.
    source: valkey-doc commands/wait.md
    evidence: derived
  - set: {appendonly: 'yes', appendfsync: everysec, WAITAOF: 1 1 0 after each write}
    when: with a replica that has appendonly yes
    policy: interval
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    copies: {n: 2, w: 2, level: synced}
    nearest: async
    note: Waits for the next sync on the primary and on one replica; check the returned counts. A failover to another
      replica may still lose the write.
    source: valkey-doc commands/waitaof.md
  grouping:
  - text: Each event loop iteration forms one commit group; pipelining makes larger groups.
    source: topics/persistence.md
  traps:
  - text: 'A power loss may leave zeros at the end of the log, in what appendfsync had not synced yet. The server then
      does not start, in spite of aof-load-truncated, until valkey-check-aof --fix has run.'
    source: valkey-io/valkey issue 1148; topics/persistence.md
  - text: 'Replication is asynchronous, and min-replicas-to-write (0) only refuses writes beforehand: a failover loses
      what the replica had not received.'
    source: valkey.conf 8.0.1
  - text: With appendfsync everysec, aof_delayed_fsync counts how often a log write was postponed for the full 2 s.
    source: src/aof.c 8.0.1
    evidence: derived

- name: Apache Kafka
  aliases: [kafka]
  version: 3.9; the producer's settings are those of 4.x
  source: apache/kafka 3.9.0-rc3; clients ProducerConfig.java @0106e705f28a
  configure:
    in: the settings of the topic or the brokers' server.properties; acks in the producer
    see: https://kafka.apache.org/39/configuration/topic-level-configs
    warning: default.replication.factor adds no replicas to existing topics. With acks=all, writes fail while fewer
      replicas are in sync than min.insync.replicas demands.
  writes: {size: 16KiB, file: growing, evidence: derived,
    source: ProducerConfig.java (batch.size); broker settings (log.preallocate = false)}
  defaults:
    acks: all
    replication factor or default.replication.factor or replication.factor or replication-factor: '1'
    flush.ms or log.flush.interval.ms: unset
    log.flush.scheduler.interval.ms: unset
  settings:
  - set: {acks: all, default.replication.factor: '1', min.insync.replicas: '1'}
    also: [acks=-1, acks=1, replication.factor=1, replication-factor=1]
    ignores: [log.flush.scheduler.interval.ms]
    default: true
    policy: never
    sync: none
    loses: {process: none, os: writeback, power: writeback}
    copies: {n: 1, w: 1, level: written}
    variant: buffered
    note: One copy, in the page cache, so acks=1 does the same. acks=all is the default of the current Java producer.
    source: clients ProducerConfig.java; server-common ServerLogConfigs.java; ReplicationConfigs.java
  - set: {acks: all, replication factor: '3', min.insync.replicas: '2'}
    also: [acks=-1, default.replication.factor=3, replication.factor=3, replication-factor=3]
    when: with three brokers
    policy: never
    sync: none
    loses: {process: none, os: writeback, power: writeback}
    copies: {n: 3, w: 2, level: written}
    variant: buffered
    note: Waits for all replicas that are in sync, at least two, but not for their disks. Even one broker's power loss
      can remove committed records, if the others have dropped out of sync before. It then returns as the leader, and
      they cut their logs to match its own ("last replica standing"). Eligible leader replicas guard against that; they
      exist since 4.0, and are on in new clusters since 4.1.
    source: clients ProducerConfig.java; TopicConfig.java; KIP-966;
      kafka.apache.org/42/operations/eligible-leader-replicas
  - set: {acks: '1', replication factor: '3'}
    also: [default.replication.factor=3, replication.factor=3, replication-factor=3]
    ignores: [min.insync.replicas]
    when: with three brokers
    policy: never
    sync: none
    loses: {process: what the followers have not fetched, os: writeback, power: writeback}
    copies: {n: 3, w: 1, level: written}
    nearest: buffered
    note: Only the leader has written the record. A failover before the followers fetch it loses it.
    source: clients ProducerConfig.java
  - set: {acks: '0'}
    policy: never
    sync: none
    loses: {process: all, os: all, power: all}
    nearest: memory
    note: There is no acknowledgement, so the broker may not even have received the record.
    source: clients ProducerConfig.java
  - set: {flush.messages (log.flush.interval.messages): '1'}
    ignores: [replication factor, default.replication.factor, replication.factor, replication-factor,
      min.insync.replicas]
    when: with acks=all (the copies assume three replicas and min.insync.replicas=2)
    policy: per-commit
    sync: fsync
    syncs: 3
    loses: {process: none, os: none, power: none}
    copies: {n: 3, w: 2, level: synced}
    variant: sync-full
    note: Each replica syncs the log and two indexes in every append to a partition. An index of aborted transactions
      adds a fourth sync.
    source: core UnifiedLog.scala append; storage LogSegment.java flush()
    evidence: derived
  - set: {flush.ms (log.flush.interval.ms): '1000, alone'}
    also: [flush.ms=1000, log.flush.interval.ms=1000, flush.ms=another interval,
      log.flush.interval.ms=another interval]
    policy: never
    sync: none
    loses: {process: none, os: writeback, power: writeback}
    variant: buffered
    note: 'Has no effect alone: it is only looked at each log.flush.scheduler.interval.ms, by default never.'
    source: core LogManager.scala "kafka-log-flusher"; server-common ServerLogConfigs.java
    evidence: derived
  - set: {flush.ms: '1000', log.flush.scheduler.interval.ms: '1000'}
    also: [log.flush.interval.ms=1000, flush.ms=another interval, log.flush.interval.ms=another interval,
      log.flush.scheduler.interval.ms=another interval]
    when: with acks=all
    policy: interval
    sync: fsync
    loses: {process: none, os: 2s, power: 2s}
    variant: async
    source: core LogManager.scala; server-common ServerLogConfigs.java
    evidence: derived
  grouping:
  - text: 'linger.ms = 5 (0 before 4.0): how long the producer gathers a batch.'
    source: clients ProducerConfig.java @0106e705f28a
  - text: 'batch.size = 16384: bytes that end the wait.'
    source: clients ProducerConfig.java
  traps:
  - text: By default Kafka relies on replicas, not on syncs, as its documentation recommends. Replicas that lose power
      together can all lose a record.
    source: docs/ops.html
  - text: acks=all with min.insync.replicas=1 is satisfied by the leader alone once the others have fallen behind.
    source: TopicConfig.java
  - text: unclean.leader.election.enable=true lets a replica that is behind become leader if none in sync is left.
      Acknowledged records that it lacks are lost, even with acks=all. The default is false.
    source: TopicConfig.java; LogConfig.java

- name: Apache BookKeeper
  aliases: [bookkeeper]
  version: 4.17.4
  source: apache/bookkeeper release-4.17.4
  configure:
    in: conf/bk_server.conf of each bookie; quorums and write flags in the client
    see: https://bookkeeper.apache.org/docs/reference/config/
  writes: {size: 4KiB, file: growing, source: 'bookie/JournalChannel.java: preAllocIfNeeded() leaves a hole',
    evidence: derived}
  defaults: {ledgerStorageClass: SortedLedgerStorage}
  settings:
  - set: {journalSyncData: 'true'}
    ignores: [ledgerStorageClass]
    default: true
    when: with journalWriteData=true and without DEFERRED_SYNC, as by default
    policy: group
    sync: fdatasync
    timer: true
    loses: {process: none, os: none, power: none}
    copies: {n: 2, w: 2, level: synced}
    variant: group
    note: The client chooses the copies for each ledger. By default each entry goes to two of three bookies.
    source: conf/bk_server.conf; bookie/Journal.java; client/api/CreateBuilder.java
  - set: {journalSyncData: 'false'}
    ignores: [ledgerStorageClass]
    when: while entries keep arriving
    policy: interval
    sync: fdatasync
    loses: {process: none, os: 1s, power: 1s}
    copies: {n: 2, w: 2, level: written}
    variant: async
    note: A write starts a sync if the last is journalPageCacheFlushIntervalMSec (1000) ago. No timer syncs the journal
      of an idle bookie.
    source: bookie/Journal.java
    evidence: derived
  - set: {journalWriteData: 'false', ledgerStorageClass: DbLedgerStorage}
    also: [ledgerStorageClass=org.apache.bookkeeper.bookie.storage.ldb.DbLedgerStorage]
    when: with that storage or entryLogPerLedgerEnabled=true; otherwise no time limits the loss
    policy: interval
    sync: fdatasync
    loses: {process: 10s, os: 10s, power: 10s}
    copies: {n: 2, w: 2, level: received}
    nearest: async
    note: 'No journal: acknowledged from the bookie''s memory; its storage is flushed each flushInterval (10000 ms).'
    source: conf/bk_server.conf; bookie/BookieImpl.java; ServerConfiguration of 4.18.2 (the default storage)
    evidence: derived
  - set: {WriteFlag.DEFERRED_SYNC: per ledger}
    when: with journalSyncData=true
    policy: interval
    sync: fdatasync
    loses: {process: none, os: what one sync covers, power: what one sync covers}
    copies: {n: 2, w: 2, level: written}
    nearest: async
    note: Acknowledged before the sync; force() waits for it.
    source: client/api/WriteFlag.java; bookie/Journal.java
  grouping:
  - text: 'journalMaxGroupWaitMSec = 2: longest wait of an entry for its group.'
    source: conf/bk_server.conf; ServerConfiguration.java
  - text: 'journalBufferedWritesThreshold = 524288: bytes that end the wait.'
    source: conf/bk_server.conf; ServerConfiguration.java
  - text: 'journalFlushWhenQueueEmpty = false: a lone writer pays the full wait unless this is true.'
    source: bookie/Journal.java
  traps:
  - text: After a power cut, the journal of 4.18.2 returned an unacknowledged record with wrong bytes. Only the journal
      was tested, without the digest that a client checks.
    source: results/DATABASES.md
    evidence: tried

- name: Apache Pulsar
  aliases: [pulsar]
  version: its source repository, not a particular release
  source: apache/pulsar conf/bookkeeper.conf @032ba0c5a02c, conf/standalone.conf @0058e734a959
  configure:
    in: conf/broker.conf or the namespace's persistence policy (copies), conf/bookkeeper.conf (syncs), or
      conf/standalone.conf; the topic's name says whether it is persistent
    see: https://pulsar.apache.org/docs/3.1.x/administration-zk-bk/
    warning: The ensemble must be at least as large as the write quorum, and that at least as large as the ack quorum.
  writes: {size: 4KiB, file: growing, evidence: derived,
    source: 'BookKeeper 4.17.4 bookie/JournalChannel.java: preAllocIfNeeded() leaves a hole'}
  settings:
  - set: {managedLedgerDefaultEnsembleSize: '2', managedLedgerDefaultWriteQuorum: '2',
      managedLedgerDefaultAckQuorum: '2'}
    also: [journalSyncData=true]
    default: true
    topology: in a cluster
    when: on a persistent topic
    policy: group
    sync: fdatasync
    timer: true
    loses: {process: none, os: none, power: none}
    copies: {n: 2, w: 2, level: synced}
    variant: group
    note: Both bookies have synced the message.
    source: ServiceConfiguration.java (copies); conf/bookkeeper.conf
  - set: {managedLedgerDefaultEnsembleSize: '3', managedLedgerDefaultWriteQuorum: '3',
      managedLedgerDefaultAckQuorum: '2'}
    topology: in a cluster
    when: on a persistent topic, with at least three bookies
    policy: group
    sync: fdatasync
    timer: true
    loses: {process: none, os: none, power: none}
    copies: {n: 3, w: 2, level: synced}
    variant: group
    note: Does not wait for the third bookie.
    source: ServiceConfiguration.java (copies); conf/bookkeeper.conf
  - set: {'bin/pulsar standalone, journalSyncData': 'false'}
    when: while messages keep arriving
    policy: interval
    sync: fdatasync
    loses: {process: none, os: 1s, power: 1s}
    copies: {n: 1, w: 1, level: written}
    variant: async
    note: The default of the standalone server. No timer syncs its journal while it is idle.
    source: conf/standalone.conf; BookKeeper bookie/Journal.java
    evidence: derived
  - set: {topic: 'non-persistent://'}
    policy: never
    sync: none
    loses: {process: all, os: all, power: all}
    variant: memory
    note: Brokers keep the message in memory only.
    source: pulsar.apache.org/docs/cookbooks-non-persistent/
  grouping:
  - text: 'journalMaxGroupWaitMSec = 1: longest wait of an entry for its group.'
    source: conf/bookkeeper.conf

- name: RabbitMQ
  aliases: [rabbit]
  version: 4.3.5 with Ra 3.1.10
  source: rabbitmq/rabbitmq-server v4.3.5; rabbitmq/ra v3.1.10; rabbitmq/rabbitmq-website @0acf2a429
  configure:
    in: the client (queue type, confirms), rabbitmq.conf, or advanced.config (ra.wal_sync_method)
    see: https://www.rabbitmq.com/docs/quorum-queues
    warning: A queue's type is fixed when it is declared, so an existing queue must be replaced by a new one.
  writes: {size: 4KiB, file: growing, source: 'rabbitmq/ra 3.1.10 src/ra_system.erl (wal_pre_allocate = false)',
    evidence: derived}
  defaults:
    x-queue-type or default_queue_type: classic
    ra.wal_sync_method or wal_sync_method: datasync
    publisher confirms: 'off'
  settings:
  - set: {x-queue-type: quorum, publisher confirms: 'on'}
    also: [default_queue_type=quorum, ra.wal_sync_method=datasync, wal_sync_method=datasync]
    when: on one node or several; three copies need three nodes
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    copies: {n: 3, w: 2, level: synced}
    variant: group
    note: All quorum queues of a node share one log and its syncs.
    source: rabbitmq/ra 3.1.10 src/ra_log_wal.erl, src/ra_system.erl; docs/quorum-queues/index.md
  - set: {x-queue-type: quorum, ra.wal_sync_method: sync, publisher confirms: 'on'}
    also: [default_queue_type=quorum, wal_sync_method=sync]
    when: on one node or several; three copies need three nodes
    policy: group
    sync: fsync
    loses: {process: none, os: none, power: none}
    copies: {n: 3, w: 2, level: synced}
    nearest: group
    source: rabbitmq/ra 3.1.10 src/ra_log_wal.erl, src/ra_system.erl
  - set: {x-queue-type: quorum, ra.wal_sync_method: none, publisher confirms: 'on'}
    also: [default_queue_type=quorum, wal_sync_method=none]
    when: on one node or several; three copies need three nodes
    policy: never
    sync: none
    loses: {process: none, os: writeback, power: writeback}
    copies: {n: 3, w: 2, level: written}
    variant: buffered
    source: rabbitmq/ra 3.1.10 src/ra_log_wal.erl, src/ra_system.erl
    evidence: derived
  - set: {x-queue-type: classic, publisher confirms: 'on'}
    also: [default_queue_type=classic]
    ignores: [ra.wal_sync_method, wal_sync_method]
    default: true
    when: for persistent messages in a durable queue, with publisher confirms, which the client must turn on
    policy: never
    sync: none
    loses: {process: none, os: writeback, power: writeback}
    copies: {n: 1, w: 1, level: written}
    variant: buffered
    note: The default queue type. The confirm follows a write, which is batched for up to 200 ms, but no sync.
    source: docs/classic-queues.md; blog/2025-01-17-how-are-the-messages-stored
  - set: {x-queue-type: stream, publisher confirms: 'on'}
    also: [default_queue_type=stream]
    when: on one node or several; three copies need three nodes
    policy: never
    sync: none
    loses: {process: none, os: writeback, power: writeback}
    copies: {n: 3, w: 2, level: written}
    variant: buffered
    note: A quorum of replicas has the message in the page cache.
    source: docs/streams.md
  - set: {publisher confirms: 'off'}
    ignores: [x-queue-type, default_queue_type, ra.wal_sync_method, wal_sync_method]
    policy: never
    sync: none
    loses: {process: all, os: all, power: all}
    nearest: memory
    note: Nothing is acknowledged, so nothing is guaranteed, even for a persistent message in a durable queue.
    source: docs/streams.md; blog/2025-01-17-how-are-the-messages-stored
  grouping:
  - text: 'quorum_queue.wal_max_batch_size = 4096: entries that one sync covers at most.'
    source: deps/rabbit/src/rabbit_ra_systems.erl
  traps:
  - text: A crash within about 500 ms after a quorum queue is declared can lose its confirmed messages. This was
      reported for a single node of 4.3.6.
    source: github.com/rabbitmq/rabbitmq-server/discussions/17710

- name: etcd
  version: 3.7.1
  source: etcd-io/etcd v3.7.1; etcd-io/website @82459793 (2026-08-20)
  configure:
    in: the command line, the environment or the configuration file
    see: https://etcd.io/docs/v3.7/op-guide/configuration/
    warning: With a configuration file, etcd ignores all flags and environment variables.
  writes: {size: 2300B, file: reserved, source: 'etcd-io/website content/en/docs/v3.7/faq.md, and the fio example that
      it points to; server/storage/wal/wal.go'}
  requires:
    slo: p99<10ms
    syncsPerSecond: 50
    heavySyncsPerSecond: 500
    further: backend commits with p99<25ms
    source: etcd-io/website content/en/docs/v3.7/faq.md, op-guide/hardware.md
  settings:
  - set: {--unsafe-no-fsync: 'false'}
    also: [unsafe-no-fsync=false, ETCD_UNSAFE_NO_FSYNC=false]
    default: true
    when: in a cluster, and since 3.5.5 and 3.4.21 on a single member (the copies assume three members)
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    copies: {n: 3, w: 2, level: synced}
    variant: group
    note: Raft entries that are ready together share a sync.
    source: server/storage/wal/wal.go v3.7.1
  - set: {--unsafe-no-fsync: 'true'}
    also: [unsafe-no-fsync=true, ETCD_UNSAFE_NO_FSYNC=true]
    when: with any number of members (the copies assume three)
    policy: never
    sync: none
    loses: {process: none, os: writeback, power: writeback}
    damages: true
    copies: {n: 3, w: 2, level: written}
    variant: buffered
    note: Also turns off syncs of the key-value file, which a kernel crash or power loss may then corrupt.
    source: server/storage/wal/wal.go, backend/backend.go; etcd-io/bbolt db.go (NoSync)
    evidence: derived
  grouping:
  - text: backend-batch-interval (100ms) batches commits of the key-value file, not syncs of the log.
    source: server/storage/backend/backend.go
  traps:
  - text: 'The disk figures are recommendations, not hard rules: log syncs with p99 below 10 ms, commits of the
      key-value file with p99 below 25 ms, and 50 sequential IOPS, or 500 under a heavy load.'
    source: etcd-io/website content/en/docs/v3.7/faq.md, op-guide/hardware.md
  - text: With one member, versions before 3.5.5 and 3.4.21 could acknowledge before the sync.
    source: CHANGELOG/CHANGELOG-3.5.md, CHANGELOG-3.4.md
  - text: It warns of a slow sync only above one second, far beyond the recommended 10 ms.
    source: server/storage/wal/wal.go v3.7.1

- name: Apache ZooKeeper
  aliases: [zookeeper, zk]
  version: 3.9.5
  source: apache/zookeeper release-3.9.5
  configure:
    in: zoo.cfg, or Java system properties with the prefix zookeeper
    see: https://zookeeper.apache.org/doc/current/zookeeperAdmin.html
  writes: {size: 4KiB, file: growing, source: 'persistence/FilePadding.java: a hole of 64 MiB, filled by the writes',
    evidence: derived}
  settings:
  - set: {forceSync: 'yes'}
    also: [forceSync=true, zookeeper.forceSync=yes, -Dzookeeper.forceSync=yes]
    default: true
    when: standalone or in an ensemble (the copies assume three voting servers)
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    copies: {n: 3, w: 2, level: synced}
    variant: group
    note: Transactions that wait together share a sync.
    source: persistence/FileTxnLog.java; SyncRequestProcessor.java
  - set: {forceSync: 'no'}
    also: [zookeeper.forceSync=no, -Dzookeeper.forceSync=no]
    when: standalone or in an ensemble (the copies assume three voting servers)
    policy: never
    sync: none
    loses: {process: none, os: writeback, power: writeback}
    copies: {n: 3, w: 2, level: written}
    variant: buffered
    note: Listed under the unsafe options.
    source: persistence/FileTxnLog.java; zookeeper-docs zookeeperAdmin.md
  grouping:
  - text: 'flushDelay = 0 (ms): how long a sync is delayed.'
    source: zookeeper-docs zookeeperAdmin.md
  - text: 'maxBatchSize = 1000: transactions that force a sync.'
    source: zookeeper-docs zookeeperAdmin.md
  traps:
  - text: Only the exact word no turns forceSync off; false does not.
    source: persistence/FileTxnLog.java

- name: Apache Cassandra
  aliases: [cassandra]
  version: 5.0.9
  source: org.apache.cassandra:cassandra-all:5.0.9 (sources jar); apache/cassandra conf/cassandra_latest.yaml
    @8895a82f8d59; modes and defaults compared with that file @002190748b81
  configure:
    in: cassandra.yaml; durable_writes in the keyspace's definition
    see: https://cassandra.apache.org/doc/5.0/cassandra/managing/configuration/cass_yaml_file.html
    warning: For batch or group, remove the stock commitlog_sync_period, or the node refuses to start. For group, also
      set commitlog_sync_group_window.
  writes: {size: 4KiB, file: growing, evidence: unverified}
  defaults: {commitlog_sync_group_window: unset}
  settings:
  - set: {commitlog_sync: periodic, commitlog_sync_period: 10000ms}
    also: [commitlog_sync_period=10s, commitlog_sync_period_in_ms=10000, commitlog_sync_period=another interval,
      commitlog_sync_period_in_ms=another interval]
    default: true
    when: with commitlog_disk_access_mode legacy or mmap (the copies assume three replicas and QUORUM)
    policy: interval
    sync: msync
    loses: {process: 100ms, os: 15s, power: 15s}
    copies: {n: 3, w: 2, level: received}
    nearest: mmap-async
    note: A write can be replayed only once it is marked. Markers are set every 100 ms, but not during a sync, so a kill
      during a slow sync loses more. Syncs come every 10 s; writers wait once the last is 15 s old.
    source: db/commitlog/AbstractCommitLogService.java, PeriodicCommitLogService.java, MemoryMappedSegment.java
    evidence: derived
  - set: {commitlog_sync: periodic, commitlog_compression or encryption: 'on'}
    when: with the stock period of 10 s (the copies assume three replicas and QUORUM)
    policy: interval
    sync: fsync
    loses: {process: 15s, os: 15s, power: 15s}
    copies: {n: 3, w: 2, level: received}
    nearest: async
    note: 'No markers in between: a kill loses up to the whole period.'
    source: db/commitlog/PeriodicCommitLogService.java, FileDirectSegment.java
    evidence: derived
  - set: {commitlog_sync: batch}
    when: with durable_writes, and disk access mode legacy or mmap (the copies assume three replicas and QUORUM). The
      node starts only without commitlog_sync_period
    policy: group
    sync: msync
    loses: {process: none, os: none, power: none}
    copies: {n: 3, w: 2, level: synced}
    variant: mmap-group
    note: Each write requests an immediate sync, and waiting writes share a sync.
    source: db/commitlog/BatchCommitLogService.java
  - set: {commitlog_sync: group, commitlog_sync_group_window: 1000ms}
    also: [commitlog_sync_group_window=another interval]
    when: with durable_writes, and disk access mode legacy or mmap (the copies assume three replicas and QUORUM). The
      node starts only without commitlog_sync_period
    policy: interval
    sync: msync
    loses: {process: none, os: none, power: none}
    copies: {n: 3, w: 2, level: synced}
    nearest: mmap-async
    note: Like batch, but a write waits up to one window for the next sync.
    source: db/commitlog/GroupCommitLogService.java
  - set: {durable_writes (keyspace): 'false'}
    also: [durable_writes=false]
    policy: never
    sync: none
    loses: {process: all, os: all, power: all}
    nearest: memory
    note: There is no commit log, so a crash loses all unflushed memtable data.
    source: schema/KeyspaceParams.java
    evidence: derived
  grouping:
  - text: 'commitlog_sync_group_window (must be set for group): time between syncs.'
    source: config/DatabaseDescriptor.java
  - text: 'periodic_commitlog_sync_lag_block = 1.5 periods: when writers start to wait.'
    source: config/DatabaseDescriptor.java
  traps:
  - text: With commitlog_disk_access_mode direct, a periodic log stays in the process until the sync, so a kill loses
      the whole period. cassandra_latest.yaml sets auto, which normally means direct.
    source: db/commitlog/DirectIOSegment.java; config/DatabaseDescriptor.java; conf/cassandra_latest.yaml
    evidence: derived
  - text: Direct I/O wrote the log without a sync, even with batch, until the fix of CASSANDRA-20692 in mid 2025.
    source: apache/cassandra pull requests 4195, 4203; CHANGES.txt; db/commitlog/DirectIOSegment.java

- name: ScyllaDB
  aliases: [scylla]
  version: 2026.2.5
  source: scylladb/scylladb scylla-2026.2.5
  configure:
    in: scylla.yaml
    see: https://docs.scylladb.com/manual/stable/reference/configuration-parameters.html
  writes: {size: 4KiB, file: overwritten, source: db/config.cc (commitlog_reuse_segments), evidence: derived}
  settings:
  - set: {commitlog_sync: periodic, commitlog_sync_period_in_ms: '10000'}
    also: [commitlog_use_o_dsync=true, commitlog_sync_period_in_ms=another interval]
    default: true
    when: with durable_writes (the copies assume three replicas and QUORUM)
    policy: interval
    sync: O_DIRECT|O_DSYNC
    loses: {process: 10s, os: 10s, power: 10s}
    copies: {n: 3, w: 2, level: received}
    nearest: async
    note: 'Acknowledged from a buffer in the process, which is written when 128 KiB are full or the period is over: a
      kill loses it too. A slow write adds to the loss.'
    source: db/commitlog/commitlog.cc; db/config.cc
    evidence: derived
  - set: {commitlog_sync: batch}
    ignores: [commitlog_use_o_dsync]
    when: with durable_writes (the copies assume three replicas and QUORUM)
    policy: group
    sync: O_DIRECT|O_DSYNC
    loses: {process: none, os: none, power: none}
    copies: {n: 3, w: 2, level: synced}
    variant: group-direct
    note: Writes at once, and gathers what arrives meanwhile.
    source: db/commitlog/commitlog.cc; db/config.cc
  - set: {commitlog_use_o_dsync: 'false'}
    when: with durable_writes and the default periodic sync (the copies assume three replicas and QUORUM)
    policy: interval
    sync: fdatasync
    loses: {process: 10s, os: 10s, power: 10s}
    copies: {n: 3, w: 2, level: received}
    nearest: async
    note: Uses a write followed by a sync; commitlog_sync still decides when.
    source: db/commitlog/commitlog.cc; db/config.cc
    evidence: derived
  grouping:
  - text: 'commitlog_sync_batch_window_in_ms = 10000: documented as the wait of batch; the code writes at once.'
    source: db/commitlog/commitlog.cc
  traps:
  - text: A process crash may lose 10 s of writes with periodic; with Cassandra's mapped log it is about 100 ms.
    source: db/commitlog/commitlog.cc
    evidence: derived

- name: MongoDB
  aliases: [mongo]
  note: On a standalone server, the default does not even survive a kill. Use w=1 with journal=true there.
  version: 8.x
  source: mongodb/docs content/manual/manual/source/reference/write-concern.txt @472c3856e28e; wiredtiger/wiredtiger
    mongodb-8.1.1; kills of a standalone 8.3.7
  configure:
    in: the client's write concern or connection string (where j is called journal);
      writeConcernMajorityJournalDefault in the replica set's configuration
    see: https://www.mongodb.com/docs/manual/reference/write-concern/
  writes: {size: 4KiB, file: overwritten, evidence: unverified}
  defaults: {j or journal: unset}
  settings:
  - set: {w: majority, j: unset, writeConcernMajorityJournalDefault: 'true'}
    default: true
    topology: in a replica set
    when: without arbiters, since 5.0
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    copies: {n: 3, w: 2, level: synced}
    variant: group
    note: A majority (two of three members) has synced its journal.
    source: write-concern.txt; source/includes/5.0-default-wc.rst @81204716a606
  - set: {w: majority, j: 'true'}
    also: [journal=true]
    topology: in a replica set
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    copies: {n: 3, w: 2, level: synced}
    variant: group
    note: A majority has synced its journal, whatever the replica set's defaults.
    source: write-concern.txt
  - set: {w: '1', j: unset}
    also: [j=false, journal=false]
    when: if there is no failover
    policy: interval
    sync: fdatasync
    loses: {process: 100ms, os: 100ms, power: 100ms}
    copies: {n: 3, w: 1, level: received}
    nearest: async
    note: A standalone server's default. Acknowledged from memory, so a kill can lose the write. A failover rolls back
      what no secondary has.
    source: write-concern.txt; source/core/journaling.txt @6be6c32fedf6 (and later copies)
  - set: {w: '1', j: 'true'}
    also: [journal=true]
    when: on a standalone server; in a replica set only if there is no failover
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    copies: {n: 3, w: 1, level: synced}
    variant: group
    note: Synced on one server. A failover rolls back what no secondary has.
    source: write-concern.txt
  - set: {w: majority, writeConcernMajorityJournalDefault: 'false'}
    topology: in a replica set
    when: 'without j: true'
    policy: interval
    sync: fdatasync
    loses: {process: 100ms, os: 100ms, power: 100ms}
    copies: {n: 3, w: 2, level: received}
    nearest: async
    note: A majority of members has the write in memory.
    source: write-concern.txt
  - set: {w: majority, j: 'false', writeConcernMajorityJournalDefault: 'true'}
    also: [journal=false]
    topology: in a replica set
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    copies: {n: 3, w: 2, level: synced}
    variant: group
    note: 'In spite of j: false, the acknowledgement waits for the journals.'
    source: write-concern.txt
  - set: {w: '0'}
    policy: never
    sync: none
    loses: {process: all, os: all, power: all}
    copies: {n: 3, w: 0, level: received}
    nearest: memory
    note: 'No acknowledgement. j: true overrides it.'
    source: write-concern.txt
  grouping:
  - text: 'storage.journal.commitIntervalMs = 100 (1 to 500): interval for writes that do not wait.'
    source: source/core/journaling.txt @6be6c32fedf6 (and later copies)
  traps:
  - text: 'Since 8.0 a majority acknowledges when the oplog entry is durable, before it is applied: a read on a
      secondary right after may not see it.'
    source: write-concern.txt
  - text: 'With arbiters the default is w: 1 if no more voting members hold data than a majority needs, as with two and
      one arbiter.'
    source: source/includes/5.0-default-wc.rst @81204716a606
  - text: 'A standalone 8.3.7 lost acknowledged inserts in kills with w: majority, even with j: true. It lost none with
      w: 1 and j: true.'
    source: results/DATABASES.md
    evidence: tried
  - text: wtimeout reports an error but undoes nothing.
    source: write-concern.txt

- name: RocksDB
  version: 11.8.1
  source: facebook/rocksdb v11.8.1
  configure:
    in: the program's WriteOptions and DBOptions
    see: https://github.com/facebook/rocksdb/wiki/WAL-Performance
    warning: A write that sets both sync and disableWAL is refused.
  writes: {size: 4KiB, file: growing, source: 'env/fs_posix.cc: blocks are reserved, but each write changes the size',
    evidence: derived}
  defaults: {DBOptions.use_fsync: 'false'}
  settings:
  - set: {WriteOptions.sync: 'false'}
    ignores: [DBOptions.use_fsync]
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
    when: for each write that sets it
    variant: group
    note: Writers that wait form a group behind a leader.
    source: include/rocksdb/options.h
  - set: {DBOptions.manual_wal_flush: 'true'}
    policy: never
    sync: none
    loses: {process: all since FlushWAL(), os: all since FlushWAL(true), power: all since FlushWAL(true)}
    nearest: memory
    note: The log stays in the process until its buffer is full or FlushWAL() is called. FlushWAL(true) also syncs.
    source: include/rocksdb/options.h; rocksdb.org/blog/2017/08/25/flushwal.html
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
    when: for each write that sets sync
    nearest: group
    note: fsync in place of fdatasync; seldom needed. Without sync = true it syncs no commit.
    source: include/rocksdb/options.h
  grouping:
  - text: 'max_write_batch_group_size_bytes = 1MB: the largest size of a group.'
    source: include/rocksdb/options.h
  - text: 'enable_pipelined_write = false: if true, a group''s log write overlaps the previous group''s memtable write.'
    source: include/rocksdb/options.h
  traps:
  - text: wal_bytes_per_sync smooths write-back but gives no durability guarantee; it may even leave a gap between log
      files.
    source: include/rocksdb/options.h
  - text: The default recovery (kPointInTimeRecovery) stops at the first damage that it finds in the log, and opens the
      database without the later writes.
    source: include/rocksdb/options.h

- name: LevelDB
  version: '1.23'
  source: google/leveldb 1.23
  configure:
    in: the program's WriteOptions
    see: https://github.com/google/leveldb/blob/main/doc/index.md#synchronous-writes
  writes: {size: 4KiB, file: growing, evidence: unverified}
  settings:
  - set: {WriteOptions.sync: 'false'}
    default: true
    policy: never
    sync: none
    loses: {process: none, os: writeback, power: writeback}
    variant: buffered
    source: include/leveldb/options.h; doc/index.md
  - set: {WriteOptions.sync: 'true'}
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    when: for each write that sets it
    variant: group
    note: On macOS F_FULLFSYNC.
    source: include/leveldb/options.h; util/env_posix.cc
  grouping:
  - text: Waiting writes are merged into one batch.
    source: db/db_impl.cc BuildBatchGroup()

- name: LMDB
  version: 0.9.31
  source: LMDB/lmdb LMDB_0.9.31
  configure:
    in: the flags of mdb_env_open()
    see: https://github.com/LMDB/lmdb/blob/HEAD/libraries/liblmdb/lmdb.h
    warning: Use MDB_WRITEMAP in all processes that open the database, or in none. A mix can lose synced commits.
  writes: {size: 4KiB, file: overwritten, evidence: unverified}
  defaults: {MDB_WRITEMAP: unset, MDB_MAPASYNC: unset}
  settings:
  - set: {(no flags): default}
    ignores: [MDB_MAPASYNC]
    default: true
    policy: per-commit
    sync: fdatasync
    syncs: 2
    loses: {process: none, os: none, power: none}
    variant: sync
    note: Syncs the data, then writes the meta page through a descriptor that syncs each write.
    source: libraries/liblmdb/lmdb.h, mdb.c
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
    note: An OS crash may corrupt the database, unless the file system keeps writes in order and MDB_WRITEMAP is off.
    source: libraries/liblmdb/lmdb.h, mdb.c
  - set: {MDB_WRITEMAP: set}
    policy: per-commit
    sync: msync
    syncs: 2
    loses: {process: none, os: none, power: none}
    when: if every process that opens the database sets it
    variant: mmap-sync
    note: msync of the map, then of the meta page. A stray pointer in the program can corrupt the database.
    source: libraries/liblmdb/lmdb.h, mdb.c
  - set: {MDB_WRITEMAP: set, MDB_MAPASYNC: set}
    damages: true
    policy: never
    sync: msync
    loses: {process: none, os: writeback, power: writeback}
    nearest: mmap
    note: Calls msync with MS_ASYNC, which does not wait. An OS crash may corrupt the database.
    source: libraries/liblmdb/lmdb.h, mdb.c
  grouping:
  - text: One writer at a time; put several changes into one transaction.
    source: libraries/liblmdb/lmdb.h, mdb.c

- name: CockroachDB
  aliases: [cockroach, pebble]
  version: its source repository, not a particular release; Pebble 2.1.5
  source: cockroachdb/cockroach pkg/kv/kvserver/logstore/logstore.go @e587879be8cd; cockroachdb/pebble v2.1.5 options.go
  configure:
    in: SQL (SET CLUSTER SETTING); for Pebble as a library, the options of each write
    see: https://www.cockroachlabs.com/docs/stable/set-cluster-setting
    warning: Turning off the sync of the Raft log may corrupt data, and is not for production.
  writes: {size: 4KiB, file: overwritten, source: cockroachdb/pebble log_recycler.go, evidence: derived}
  settings:
  - set: {kv.raft_log.synchronization.unsafe.disabled: 'false'}
    also: [kv.raft_log.disable_synchronization_unsafe=false]
    default: true
    when: on one node or in a cluster (the copies assume three nodes or more, and the default of three replicas)
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    copies: {n: 3, w: 2, level: synced}
    variant: group
    note: A majority has synced its Raft log.
    source: pkg/kv/kvserver/logstore/logstore.go @e587879be8cd
  - set: {kv.raft_log.synchronization.unsafe.disabled: 'true'}
    also: [kv.raft_log.disable_synchronization_unsafe=true]
    when: on one node or in a cluster (the copies assume three nodes or more, and the default of three replicas)
    policy: never
    sync: none
    loses: {process: what is not written yet, os: what is not written yet, power: what is not written yet}
    damages: true
    copies: {n: 3, w: 2, level: received}
    nearest: memory
    note: 'Not even written to the OS: a kill may lose or corrupt data. For internal tests.'
    source: pkg/kv/kvserver/logstore/logstore.go @e587879be8cd
  - set: {Pebble WriteOptions.Sync: 'true'}
    when: with Pebble as a library
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    variant: group
    note: The default of Pebble's write options.
    source: cockroachdb/pebble v2.1.5 options.go
  - set: {Pebble WriteOptions.Sync: 'false'}
    when: with Pebble as a library
    policy: never
    sync: none
    loses: {process: what is not written yet, os: what is not written yet, power: what is not written yet}
    nearest: memory
    note: Also called NoSync. The record stays in the process, so a kill may lose it.
    source: cockroachdb/pebble v2.1.5 options.go
  grouping:
  - text: 'rocksdb.min_wal_sync_interval = 0s: least time between syncs.'
    source: pkg/storage (copies)
  traps:
  - text: The second disk of WAL failover must be as durable as the first. If it is wiped at a reboot, the node may be
      left with an incomplete Raft log, and must then be replaced.
    source: cockroachdb/docs src/current/v25.4/wal-failover.md

- name: TiKV
  aliases: [tidb]
  version: 8.5.7 with raft-engine 0.4.2
  source: tikv/tikv v8.5.7; tikv/raft-engine 0.4.2
  configure:
    in: TiKV's configuration file
    see: https://docs.pingcap.com/tidb/stable/tikv-configuration-file
  writes: {size: 4KiB, file: overwritten, source: TiKV configuration file (raft-engine.enable-log-recycle = true),
    evidence: derived}
  settings:
  - set: {Raft log: always synced}
    default: true
    when: since 5.0 (the copies assume three stores or more, and the default of three replicas)
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    copies: {n: 3, w: 2, level: synced}
    variant: group
    note: A majority has synced. Version 5.0 removed raftstore.sync-log, which could turn that off.
    source: components/raftstore/src/store/async_io/write.rs; raft-engine src/env/log_fd/unix.rs; TiDB 5.0 release notes
  grouping:
  - text: 'raftstore.raft-write-wait-duration = 20us: how long a writer waits to fill a batch below 8 KiB.'
    source: components/raftstore/src/store/config.rs
  - text: 'raftstore.raft-write-size-limit = 1MB: size that ends a batch.'
    source: components/raftstore/src/store/config.rs
  - text: 'raftstore.store-io-pool-size = 1: threads that write the Raft log.'
    source: components/raftstore/src/store/config.rs

- name: Elasticsearch
  aliases: [elastic]
  version: 9.x
  source: elastic/elasticsearch docs/reference/elasticsearch/index-settings/translog.md @bfc1b5d36fb1;
    server/src/main/java/org/elasticsearch/index/translog/TranslogWriter.java @00622c3f82a6
  configure:
    in: the settings of each index
    see: https://www.elastic.co/docs/reference/elasticsearch/index-settings/translog
  writes: {size: 4KiB, file: growing, source: TranslogWriter.java, evidence: derived}
  settings:
  - set: {index.translog.durability: request}
    also: [translog.durability=request]
    default: true
    when: on one node or several; the second copy needs an allocated replica
    policy: group
    sync: fdatasync
    syncs: 2
    loses: {process: none, os: none, power: none}
    copies: {n: 2, w: 2, level: synced}
    variant: group
    note: Synced on the primary and on each allocated replica before the response. Waiting requests share a sync. A
      second sync records the checkpoint.
    source: docs translog.md; TranslogWriter.java syncUpTo()
  - set: {index.translog.durability: async}
    also: [translog.durability=async]
    when: with the default sync_interval; the second copy needs an allocated replica
    policy: interval
    sync: fdatasync
    loses: {process: 5s, os: 5s, power: 5s}
    copies: {n: 2, w: 2, level: received}
    nearest: async
    note: A crash of the JVM also loses the writes since the last sync.
    source: docs translog.md
  grouping:
  - text: 'index.translog.sync_interval = 5s (at least 100ms): interval of async.'
    source: docs translog.md
  - text: A bulk request is synced after its documents are written, not after each one.
    source: docs translog.md

- name: OpenSearch
  version: 3.8.0
  source: org.opensearch:opensearch:3.8.0 (sources jar)
  configure:
    in: the settings of each index
    see: https://docs.opensearch.org/latest/install-and-configure/configuring-opensearch/index-settings/
  writes: {size: 4KiB, file: growing, evidence: unverified}
  settings:
  - set: {index.translog.durability: request}
    also: [translog.durability=request]
    default: true
    when: without remote-backed storage; the second copy needs an allocated replica
    policy: group
    sync: fdatasync
    syncs: 2
    loses: {process: none, os: none, power: none}
    copies: {n: 2, w: 2, level: synced}
    variant: group
    note: Synced on the primary and on each allocated replica before the response. Waiting requests share a sync. A
      second sync records the checkpoint.
    source: index/IndexSettings.java, index/translog/TranslogWriter.java, TransportWriteAction.java
  - set: {index.translog.durability: async}
    also: [translog.durability=async]
    when: with the default sync_interval, without remote-backed storage; the second copy needs an allocated replica
    policy: interval
    sync: fdatasync
    loses: {process: 5s, os: 5s, power: 5s}
    copies: {n: 2, w: 2, level: received}
    nearest: async
    note: The translog is buffered in the process, so a crash of the JVM also loses writes.
    source: index/IndexSettings.java, index/translog/TranslogWriter.java
  grouping:
  - text: 'index.translog.sync_interval = 5s (at least 100ms): interval of async.'
    source: index/IndexSettings.java
  traps:
  - text: With a remote-backed translog the local sync is skipped; the remote store is the durable copy.
    source: index/translog/TranslogWriter.java
    evidence: derived

- name: ActiveMQ Artemis
  aliases: [artemis, activemq]
  note: This is Artemis. ActiveMQ Classic is another product, with other settings, and is not described here.
  version: 2.44.0; the loss in new files was seen with 2.57.0 and 2.58.0
  source: apache/activemq-artemis 2.44.0
  configure:
    in: broker.xml, element core
    see: https://activemq.apache.org/components/artemis/documentation/latest/persistence
  writes: {size: 4KiB, file: overwritten, source: docs/user-manual/persistence.adoc}
  settings:
  - set: {journal-datasync: 'true', journal-sync-transactional: 'true', journal-sync-non-transactional: 'true'}
    also: [persistence-enabled=true, journal-type=NIO, journal-type=ASYNCIO]
    default: true
    when: for durable messages in a durable queue, if the sender waits for the reply, as it does by default
    policy: group
    sync: fdatasync
    timer: true
    loses: {process: none, os: records in a new journal file, power: records in a new journal file}
    nearest: group
    note: Records gather in a timed buffer; the sender waits for its sync. Meant to be durable, but see the caveat.
    source: docs/user-manual/persistence.adoc, send-guarantees.adoc; results/DATABASES.md
    evidence: tried
  - set: {journal-datasync: 'false'}
    when: for durable messages in a durable queue
    policy: never
    sync: none
    loses: {process: none, os: writeback, power: writeback}
    variant: buffered
    note: Acknowledged when written.
    source: docs/user-manual/persistence.adoc
  - set: {journal-sync-non-transactional (or -transactional): 'false'}
    also: [journal-sync-transactional=false]
    when: with the default journal-buffer-timeout of NIO; in older releases no time limits the loss
    policy: never
    sync: none
    loses: {process: 3.3ms, os: writeback, power: writeback}
    nearest: buffered
    note: Acknowledged from the timed buffer in the process, before it is written.
    source: docs/user-manual/persistence.adoc; TimedBuffer.java
    evidence: derived
  - set: {journal-type: MAPPED}
    when: for durable messages in a durable queue, with the default sync settings
    policy: group
    sync: msync
    timer: true
    loses: {process: none, os: records in a new journal file, power: records in a new journal file}
    nearest: mmap-group
    note: The default is ASYNCIO on Linux with libaio, else NIO.
    source: docs/user-manual/persistence.adoc; JournalFilesRepository.java
    evidence: derived
  - set: {ha-policy: 'replication, one backup'}
    also: [ha-policy=replication]
    when: for durable messages in a durable queue; two copies only while the backup is in sync
    policy: group
    sync: fdatasync
    timer: true
    loses: {process: none, os: records in a new journal file, power: records in a new journal file}
    copies: {n: 2, w: 2, level: received}
    nearest: group
    note: The backup appends without waiting for a sync.
    source: ReplicationEndpoint.java
    evidence: derived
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
  - text: The journal renames each new file without syncing its directory. If the machine crashes within seconds, the file
      keeps its temporary name, and the next start deletes it with its synced records. This affects a journal that is
      new or growing. A higher journal-min-files creates files before they are needed. Only the journal was tested, not a broker.
    source: results/DATABASES.md
    evidence: tried

- name: Chronicle Queue
  aliases: [chronicle]
  version: 5.26ea7 with Chronicle Bytes 2.26ea1
  source: OpenHFT/Chronicle-Queue chronicle-queue-5.26ea7; OpenHFT/Chronicle-Bytes chronicle-bytes-2.26ea1
  configure:
    in: the program, on the queue's builder and its appender
    see: "https://github.com/OpenHFT/Chronicle-Queue/blob/HEAD/src/main/java/net/openhft/chronicle/queue/impl/single/\
      SingleChronicleQueueBuilder.java"
  writes: {size: 4KiB, file: growing, evidence: unverified}
  settings:
  - set: {syncMode: ASYNC}
    ignores: [ExcerptAppender.sync()]
    default: true
    policy: never
    sync: msync
    loses: {process: none, os: writeback, power: writeback}
    variant: mmap
    note: Calls msync with MS_ASYNC when a mapped chunk is released, which starts no I/O on Linux.
    source: SingleChronicleQueueBuilder.java; chronicle-bytes MappedFile.java, MappedBytesStore.java; msync(2)
    evidence: derived
  - set: {syncMode: NONE}
    policy: never
    sync: none
    loses: {process: none, os: writeback, power: writeback}
    variant: mmap
    source: chronicle-bytes MappedBytesStore.java
    evidence: derived
  - set: {syncMode: SYNC}
    policy: never
    sync: msync
    loses: {process: none, os: all since the last chunk, power: all since the last chunk}
    nearest: mmap
    note: Does not sync each message. Syncs only when a chunk is released or sync() is called.
    source: StoreAppender.java; chronicle-bytes MappedBytesStore.java
    evidence: derived
  - set: {syncMode: SYNC, ExcerptAppender.sync(): after each message}
    policy: per-commit
    sync: msync
    loses: {process: none, os: none, power: none}
    when: if the message lies in the chunk that is mapped when sync() is called
    variant: mmap-sync
    note: sync() covers only the current chunk. The vendor's FAQ advises waiting for a replica instead.
    source: StoreAppender.java; chronicle-bytes MappedBytesStore.java; docs/FAQ.adoc
    evidence: derived
  grouping:
  - text: Call sync() after several messages. It does not cover those in an earlier chunk or file.
    source: StoreAppender.java
    evidence: derived
  traps:
  - text: Records have no checksum. After a power cut, 2026.4 returned an unacknowledged one with zeros in place of a
      sector. The vendor promises nothing about this case.
    source: results/DATABASES.md
    evidence: tried
  - text: 'sync() does nothing with syncMode NONE and waits for nothing with ASYNC, the default: set SYNC as well.'
    source: MappedBytesStore.java
    evidence: derived
  - text: If msync fails, sync() only logs the error and returns normally.
    source: MappedBytesStore.java
    evidence: derived

- name: Aeron Archive
  aliases: [aeron]
  version: 1.52.2
  source: aeron-io/aeron 1.52.2
  configure:
    in: the archive's Java system properties, or its Archive.Context
    see: https://github.com/aeron-io/aeron/blob/master/aeron-archive/README.md#recording-durability
    warning: Set aeron.archive.catalog.file.sync.level to the same value. If it is lower, the archive does not start.
  writes: {size: 4KiB, file: growing, evidence: unverified}
  settings:
  - set: {aeron.archive.file.sync.level: '0'}
    default: true
    policy: never
    sync: none
    loses: {process: none, os: writeback, power: writeback}
    when: up to the recorded position, not when offer() returns
    variant: buffered
    note: The recorded position moves when a block is written.
    source: aeron-archive README.md, RecordingWriter.java, RecordingSession.java
  - set: {aeron.archive.file.sync.level: '1'}
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    when: up to the recorded position, not when offer() returns. The archive starts only if
      aeron.archive.catalog.file.sync.level is as high
    variant: group
    note: One sync for each block, that is for the messages that arrived together.
    source: aeron-archive README.md, RecordingWriter.java, RecordingSession.java
  - set: {aeron.archive.file.sync.level: '2'}
    policy: group
    sync: fsync
    loses: {process: none, os: none, power: none}
    when: up to the recorded position, not when offer() returns. The archive starts only if
      aeron.archive.catalog.file.sync.level is as high
    nearest: group
    note: Also syncs file metadata.
    source: aeron-archive README.md, RecordingWriter.java, RecordingSession.java
  - set: {'Aeron Cluster, aeron.archive.file.sync.level': '0'}
    policy: never
    sync: none
    loses: {process: none, os: writeback, power: writeback}
    when: in a cluster of three members
    copies: {n: 3, w: 2, level: written}
    variant: buffered
    note: 'Aeron Cluster with the defaults: a majority has recorded it, not synced it.'
    source: aeron-cluster ConsensusModule.java, ConsensusModuleAgent.java, ClusterMember.quorumPosition()
    evidence: derived
  grouping:
  - text: The messages returned by one poll form one block.
    source: RecordingSession.java
  traps:
  - text: Checksums are off by default. A replay detects a damaged record only if aeron.archive.record.checksum was set
      when it was recorded, and aeron.archive.replay.checksum is set too.
    source: aeron-archive Archive.java, ReplaySession.java
  - text: If a crash leaves the last record incomplete, the archive may not start until ArchiveTool verify has cut it
      off. That tool does not repair other damage; if it finds any, it marks the whole recording invalid.
    source: aeron-archive Catalog.java, ArchiveTool.java
    evidence: derived

- name: NATS JetStream
  aliases: [nats, jetstream]
  version: 2.14.5
  source: nats-io/nats-server v2.14.5; nats-io/nats.docs @98856081
  configure:
    in: nats-server.conf, section jetstream (sync_interval); the others in the stream's configuration
    see: https://docs.nats.io/reference/2.14/config/jetstream/sync_interval
    warning: A new sync_interval needs a restart. The storage and persist_mode of an existing stream cannot be changed.
  writes: {size: 4KiB, file: growing, evidence: unverified}
  defaults: {sync_interval or sync: 2m, num_replicas (stream) or num_replicas or replicas: '1'}
  settings:
  - set: {sync_interval: 2m}
    also: [sync=2m, sync_interval=another interval, sync=another interval, num_replicas=1, storage=file]
    default: true
    when: for a JetStream publish to a stream with file storage
    policy: interval
    sync: fsync
    loses: {process: none, os: 2min, power: 2min}
    copies: {n: 1, w: 1, level: written}
    variant: async
    note: Written before the acknowledgement, synced every two minutes. With another sync_interval, the loss is that
      interval.
    source: server/filestore.go, server/stream.go v2.14.5; nats.docs nats-concepts/jetstream/README.md
  - set: {sync_interval: 2m, num_replicas (stream): '3'}
    also: [sync=2m, sync_interval=another interval, sync=another interval, replicas=3]
    when: in a cluster of at least three servers, with file storage
    policy: interval
    sync: fsync
    loses: {process: none, os: 2min, power: 2min}
    copies: {n: 3, w: 2, level: written}
    variant: async
    note: A majority has written it. In rare cases, one server that lost its cache and one that never had the message
      form a new majority without it.
    source: server/filestore.go, server/stream.go v2.14.5; nats.docs nats-concepts/jetstream/README.md
  - set: {sync_interval: always}
    also: [sync=always]
    ignores: [num_replicas, replicas]
    when: for a JetStream publish to a stream with file storage, unless its persist_mode is async
    policy: per-commit
    sync: fsync
    loses: {process: none, os: none, power: none}
    variant: sync-full
    note: Applies to the whole server.
    source: server/filestore.go, server/stream.go v2.14.5; nats.docs nats-concepts/jetstream/README.md
  - set: {persist_mode (stream): async}
    when: since 2.12, with file storage and one replica
    policy: interval
    sync: fsync
    loses: {process: what is not yet written, os: 2min, power: 2min}
    copies: {n: 1, w: 1, level: received}
    nearest: async
    note: 'May be acknowledged before it is written. Overrides sync_interval: always.'
    source: server/filestore.go, server/stream.go v2.14.5
  - set: {storage (stream): memory}
    when: with one replica, or if all replicas stop together
    policy: never
    sync: none
    loses: {process: all, os: all, power: all}
    variant: memory
    source: nats.docs nats-concepts/jetstream/streams.md

- name: Apache Ratis
  aliases: [ratis]
  version: 3.2.2
  source: apache/ratis ratis-3.2.2; behaviour as Ackmark found it with 3.3.0
  configure:
    in: the RaftProperties of each server
    see: https://github.com/apache/ratis/blob/HEAD/ratis-docs/src/site/markdown/configurations.md
  writes: {size: 4KiB, file: overwritten, evidence: unverified}
  settings:
  - set: {raft.server.log.async-flush.enabled: 'false', raft.server.log.unsafe-flush.enabled: 'false'}
    default: true
    policy: group
    sync: fdatasync
    loses: {process: none, os: none, power: none}
    when: in a group of any size; the copies are those of a group of three
    copies: {n: 3, w: 2, level: synced}
    variant: group
    source: ratis-docs configurations.md; SegmentedRaftLogWorker.java, BufferedWriteChannel.java
  - set: {raft.server.log.async-flush.enabled: 'true'}
    policy: interval
    sync: fdatasync
    loses: {process: none, os: what one sync covers, power: what one sync covers}
    when: in a group of three, as observed with 3.3.0
    copies: {n: 3, w: 2, level: written}
    nearest: async
    note: Ratis intends this mode to be safe (RATIS-1644). But 3.3.0 may count entries as synced that were written after
      the sync began, or whose sync failed.
    source: Ackmark quorum/.../RatisSync.java (counted and held syncs)
    evidence: tried
  - set: {raft.server.log.unsafe-flush.enabled: 'true'}
    policy: interval
    sync: fdatasync
    loses: {process: none, os: what the queued syncs cover, power: what the queued syncs cover}
    when: in a group of three
    copies: {n: 3, w: 2, level: written}
    nearest: async
    note: Commits do not wait for the sync.
    source: ratis-docs configurations.md; BufferedWriteChannel.java
  - set: {raft.server.log.use.memory: 'true'}
    policy: never
    sync: none
    loses: {process: all, os: all, power: all}
    when: in a group of three
    copies: {n: 3, w: 2, level: received}
    variant: memory
    note: For tests; votes are forgotten as well.
    source: ratis-docs configurations.md; MemoryRaftLog.java
  grouping:
  - text: 'raft.server.log.force.sync.num = 128: the log is synced when its queue is empty, or after this many entries.'
    source: ratis-docs configurations.md; SegmentedRaftLogWorker.java

- name: H2
  version: 2.6.260 in the crash tests; the settings are described from the sources of 2.4.240
  source: h2database/h2database version-2.4.240; results/DATABASES.md
  configure:
    in: SQL, with admin rights; WRITE_DELAY also in the database URL
    see: https://www.h2database.com/html/commands.html#set_write_delay
    warning: SET WRITE_DELAY commits the open transaction, and affects all connections.
  writes: {size: 4KiB, file: growing, evidence: unverified}
  settings:
  - set: {WRITE_DELAY: '500'}
    also: [WRITE_DELAY=another interval]
    default: true
    policy: interval
    sync: none
    loses: {process: about half a second, os: writeback, power: writeback}
    nearest: buffered
    note: Data is written every half second, and commits never sync (compaction sometimes does). The manual gives a loss
      window of just over a second, but the actual window depends on kernel write-back.
    source: org/h2/res/help.csv; org/h2/mvstore/{FileStore,RandomAccessStore,SingleFileStore}.java; strace
    evidence: tried
  - set: {WRITE_DELAY: '0'}
    policy: never
    sync: none
    loses: {process: none, os: writeback, power: writeback}
    nearest: buffered
    when: with 2.6.260; see the caveat for 2.5.252
    note: 'Each commit is written, still not synced. Counted: 20 commits, 20 writes, no sync.'
    source: mvstore/tx/TransactionStore.java; org/h2/mvstore/{FileStore,RandomAccessStore,SingleFileStore}.java; strace
    evidence: tried
  - set: {WRITE_DELAY: '0', CHECKPOINT SYNC: after each commit}
    policy: per-commit
    sync: fsync
    loses: {process: none, os: none, power: none}
    when: with 2.6.260; see the caveat for 2.5.252
    nearest: sync-full
    note: Each commit is written, and the statement then syncs the file. Without SQL, call MVStore.sync() after each commit.
    source: org/h2/res/help.csv; mvstore/db/Store.java;
      results/recorded/database-failures/H2Sql.java
    evidence: tried
  traps:
  - text: 'MVStore 2.5.252 misses commits after sync() or CHECKPOINT SYNC once it reuses space, which begins after 45 s.
      A kill is enough. Most crash tests use newer files, and so miss it. The same tests lost nothing with 2.6.260.'
    source: results/DATABASES.md
    evidence: tried
  - text: RETENTION_TIME (45 s) assumes that the kernel and the disk have written old data by then; the manual warns
      against lower values.
    source: org/h2/res/help.csv
