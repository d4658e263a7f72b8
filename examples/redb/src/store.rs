//! The whole adapter between Dynamo and redb.

use dynamo_core::byte_store::ByteStore;
use redb::{Database, Error, ReadableDatabase, ReadableTable, StorageError, TableDefinition};

const TABLE: TableDefinition<&[u8], &[u8]> = TableDefinition::new("dynamo");

type Table<'a> = redb::Table<'a, &'static [u8], &'static [u8]>;

/// The data of one node, in one table.
pub struct RedbStore(Database);

impl RedbStore {
    /// Creates the table if it does not exist.
    pub fn new(database: Database) -> Result<Self, Error> {
        let store = RedbStore(database);
        store.write(|_| Ok(()))?;
        Ok(store)
    }

    /// A transaction is atomic, and by default `commit` returns only after `fsync`.
    fn write(&self, edit: impl FnOnce(Table) -> Result<(), StorageError>) -> Result<(), Error> {
        let transaction = self.0.begin_write()?;
        edit(transaction.open_table(TABLE)?)?;
        Ok(transaction.commit()?)
    }
}

impl ByteStore for RedbStore {
    type Error = Error;

    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, Error> {
        let table = self.0.begin_read()?.open_table(TABLE)?;
        Ok(table.get(key)?.map(|value| value.value().to_vec()))
    }

    fn seek(&self, from: &[u8]) -> Result<Option<Vec<u8>>, Error> {
        let table = self.0.begin_read()?.open_table(TABLE)?;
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
