def log = new File(basedir, 'build.log').text
def folder = new File(basedir, 'schema/src/main/resources/db/migration')

assert folder.list().sort() as List == ['V01__account.sql', 'V02__fencing.sql']
assert new File(folder, 'V02__fencing.sql').text.contains('zz_fencing_guard_update')
assert log.contains('are up to date')
assert log.contains('Guards are not yet enforced on account.')
assert !log.contains(': warning: [')
return true
