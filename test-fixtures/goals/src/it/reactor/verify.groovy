import groovy.json.JsonSlurper

def findings = { file ->
    new JsonSlurper().parse(new File(basedir, file)).runs[0].results.collect {
        def place = it.locations[0].physicalLocation
        "${place.artifactLocation.uri}:${place.region.startLine} ${it.ruleId}".toString()
    }.sort()
}

// Lines 1 to 3 write tables declared by an annotation, a compiler option and a plugin option.
def expected = ['db/patches/purge.sql:1 MissingEpochPredicate'] +
        (1..3).collect { 'db/src/main/resources/repair.sql:' + it + ' MissingEpochPredicate' }
for (run in ['fresh', 'parallel', 'selected', 'inside']) {
    assert findings("db/${run}.sarif") == expected
}

// The root reads neither db's sources nor their copies.
assert new File(basedir, 'db/target/classes/repair.sql').exists()
assert !new File(basedir, 'target/fencing/inputs.txt').exists()

// Both javac, with Lombok, and the plugin follow a repository from another module.
assert new File(basedir, 'build.log').text =~ /Restock.java:\[13,\d+] \[UnfencedWrite]/
for (run in ['parallel', 'selected']) {
    assert findings("service/${run}.sarif") == ['service/src/main/java/service/Restock.java:13 UnfencedWrite']
}

// The root's files cover the build, although modules fail, run in parallel or are not selected.
assert findings('fresh.sarif') == expected
assert new File(basedir, 'fresh.sarif').text =~ /Module \S*service was not checked/
assert !new JsonSlurper().parse(new File(basedir, 'fresh.sarif')).runs[0].invocations[0].executionSuccessful
for (run in ['parallel', 'selected']) {
    assert findings("${run}.sarif") == expected + findings("service/${run}.sarif")
}
// The earlier result of a module that is not selected is not reused.
assert !new File(basedir, 'parallel.sarif').text.contains('was not checked. ')
assert new File(basedir, 'selected.sarif').text =~ /Module \S*domain was not checked. It was not selected/
return true
