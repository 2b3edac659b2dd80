import groovy.json.JsonSlurper

def findings = { file ->
    new JsonSlurper().parse(new File(basedir, file)).runs[0].results.collect {
        def place = it.locations[0].physicalLocation
        "${place.artifactLocation.uri}:${place.region.startLine} ${it.ruleId}".toString()
    }
}
def log = new File(basedir, 'build.log').text

// The service is judged with its callers in later modules.
assert findings('core/parallel.sarif') == []
assert findings('parallel.sarif') == ['jobs/src/main/java/shop/Jobs.java:18 UnfencedWrite']
assert findings('selected.sarif') == findings('parallel.sarif')

assert log.count('These modules are not checked, because their POMs do not run the plugin: loose.') == 2
assert log.count('read, but not checked: jobs, last.') == 1
assert log.count('Jobs.reset (scheduled job), no protection was recognised') == 1
assert new File(basedir, 'target/fencing/survey.html').text.contains('Jobs.reset -&gt; ')
// Modules that are not built yet are not looked for in repositories.
assert !new File(localRepositoryPath, 'dev/fencing/it/core/1-SNAPSHOT/resolver-status.properties').exists()
return true
