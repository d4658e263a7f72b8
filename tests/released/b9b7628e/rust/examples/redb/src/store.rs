//! The whole adapter between Dynamo and redb.

use std::fs::File;
use std::path::Path;
use std::sync::Arc;

use dynamo_core::byte_store::ByteStore;
use redb::{Database, Error, ReadableDatabase, ReadableTable, StorageError, TableDefinition};

type Table<'a> = redb::Table<'a, &'static [u8], &'static [u8]>;

/// Opens or creates a database, and makes its file name durable.
pub fn open_database(file: &Path) -> Result<Database, Error> {
    let database = Database::create(file)?;
    // Commits sync only the contents, so a power cut could remove a new file with all its writes. An
    // existing file may be from a process that died right here. Windows cannot open a directory.
    if cfg!(unix)
        && let Some(directory) = file.canonicalize()?.parent()
    {
        File::open(directory)?.sync_all()?;
    }
    Ok(database)
}

/// One table of a database.
pub struct RedbStore {
    database: Arc<Database>,
    table: TableDefinition<'static, &'static [u8], &'static [u8]>,
}

impl RedbStore {
    /// The table with a node's data. It is created if it does not exist.
    pub fn new(database: Database) -> Result<Self, Error> {
        Self::open(Arc::new(database), "dynamo")
    }

    /// Another table of the same database.
    pub fn with_table(&self, name: &'static str) -> Result<Self, Error> {
        Self::open(self.database.clone(), name)
    }

    fn open(database: Arc<Database>, name: &'static str) -> Result<Self, Error> {
        let store = RedbStore { database, table: TableDefinition::new(name) };
        store.write(|_| Ok(()))?;
        Ok(store)
    }

    /// A transaction is atomic, and by default `commit` returns only after `fsync`.
    fn write(&self, edit: impl FnOnce(Table) -> Result<(), StorageError>) -> Result<(), Error> {
        let transaction = self.database.begin_write()?;
        edit(transaction.open_table(self.table)?)?;
        Ok(transaction.commit()?)
    }
}

impl ByteStore for RedbStore {
    type Error = Error;

    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, Error> {
        let table = self.database.begin_read()?.open_table(self.table)?;
        Ok(table.get(key)?.map(|value| value.value().to_vec()))
    }

    fn seek(&self, from: &[u8]) -> Result<Option<Vec<u8>>, Error> {
        let table = self.database.begin_read()?.open_table(self.table)?;
        let first = table.range(from..)?.next().transpose()?;
        Ok(first.map(|(key, _)| key.value().to_vec()))
    }

    fn put(&mut self, key: &[u8], value: &[u8]) -> Result<(), Error> {
        self.write(|mut table| table.insert(key, value).map(drop))
    }

    fn delete(&mut self, key: &[u8]) -> Result<(), Error> {
        self.write(|mut table| table.remove(key).map(drop))
    }
}
