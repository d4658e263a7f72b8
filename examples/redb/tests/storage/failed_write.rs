//! Each write and `fsync` below redb fails in turn. The power is then cut, which a kill cannot test
//! because the operating system keeps its cache.

use std::io;
use std::sync::{Arc, Mutex, MutexGuard};

use dynamo_core::{ContextToken, Key};
use dynamo_redb::Server;
use redb::{BackendError, Database, StorageBackend};

#[test]
fn a_failed_write_is_never_acknowledged() {
    let key = Key::new("cart").unwrap();
    for failing_call in 1.. {
        let disk = FaultyDisk::default();
        let mut server = disk.start();
        disk.state().calls_to_failure = Some(failing_call);
        let mut acknowledged = Vec::new();
        for value in ["milk", "bread", "eggs"] {
            let result = server.put(&key, value, ContextToken::none());
            assert_eq!(result.is_err(), disk.has_failed(), "{value}, call {failing_call}");
            acknowledged.extend(result.map(|_| value.to_owned()));
        }
        let State { cached, synced, .. } = disk.state().clone();
        for image in [cached, synced] {
            let restarted = FaultyDisk::default();
            restarted.state().cached = image;
            let (values, _) = restarted.start().get(&key).unwrap();
            assert!(values.starts_with(&acknowledged), "call {failing_call} left {values:?}");
        }
        if !disk.has_failed() {
            assert!(failing_call > 6, "each put must write and sync");
            break;
        }
    }
}

/// A file that fails once, and then works again.
#[derive(Clone, Debug, Default)]
struct FaultyDisk(Arc<Mutex<State>>);

#[derive(Clone, Debug, Default)]
struct State {
    /// What survives the process.
    cached: Vec<u8>,
    /// What survives a power cut.
    synced: Vec<u8>,
    calls_to_failure: Option<i32>,
}

impl FaultyDisk {
    fn start(&self) -> Server {
        Server::start(Database::builder().create_with_backend(self.clone()).unwrap()).unwrap()
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.0.lock().unwrap()
    }

    fn has_failed(&self) -> bool {
        self.state().calls_to_failure.is_some_and(|calls| calls <= 0)
    }

    fn change(&self, change: impl FnOnce(&mut State)) -> Result<(), BackendError> {
        let mut state = self.state();
        state.calls_to_failure = state.calls_to_failure.map(|calls| calls - 1);
        if state.calls_to_failure == Some(0) {
            return Err(io::Error::from(io::ErrorKind::StorageFull).into());
        }
        change(&mut state);
        Ok(())
    }
}

impl StorageBackend for FaultyDisk {
    fn len(&self) -> Result<u64, BackendError> {
        Ok(self.state().cached.len() as u64)
    }

    fn read(&self, offset: u64, out: &mut [u8]) -> Result<(), BackendError> {
        out.copy_from_slice(&self.state().cached[offset as usize..][..out.len()]);
        Ok(())
    }

    fn set_len(&self, len: u64) -> Result<(), BackendError> {
        self.change(|state| state.cached.resize(len as usize, 0))
    }

    fn sync_data(&self) -> Result<(), BackendError> {
        self.change(|state| state.synced.clone_from(&state.cached))
    }

    fn write(&self, offset: u64, data: &[u8]) -> Result<(), BackendError> {
        self.change(|state| state.cached[offset as usize..][..data.len()].copy_from_slice(data))
    }
}
