def log = new File(basedir, 'build.log').text

// SQL that another module defines is reported where it is executed.
assert log.contains('service/src/main/java/service/Cleanup.java:13:37: error: [UnfencedWrite] ')
assert log.count(': error: [') == 1
assert !log.contains('UnverifiableSql')

// An aggregator prints no summary.
assert !log.contains('Scanned nothing')
assert new File(basedir, 'target/fencing/fencing.sarif').exists()
return true
