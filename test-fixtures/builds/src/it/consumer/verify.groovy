import groovy.json.JsonSlurper
import groovy.xml.XmlSlurper
import java.util.zip.ZipFile

def artifact = { name, suffix -> new File(repository, "dev/fencing/fencing-$name/$version/fencing-$name-$version$suffix") }
def entries = { jar -> new ZipFile(jar).withCloseable { it.entries().toList()*.name } }
def entry = { jar, name -> new ZipFile(jar).withCloseable { it.getInputStream(it.getEntry(name)).text } }
def findings = { sarif ->
    new JsonSlurper().parse(new File(basedir, sarif)).runs[0].results.collect {
        it.locations[0].physicalLocation.artifactLocation.uri + ' ' + it.ruleId
    }.sort()
}
def runJava = { int exit, List arguments ->
    def process = new ProcessBuilder([System.getProperty('java.home') + '/bin/java'] + arguments*.toString())
            .directory(basedir).redirectErrorStream(true).start()
    def output = process.inputStream.text
    assert process.waitFor() == exit : output
    output
}

// The javac checks run in a named module, and the runtime loads without its optional dependencies.
assert new File(basedir, 'build.log').text =~ /Stock.java:\[16,\d+] \[UnfencedWrite]/
def modulePath = 'target/classes' + File.pathSeparator + artifact('runtime-core', '.jar')
assert runJava(0, ['-p', modulePath, '-m', 'shop/shop.Stock']).contains('restock from module dev.fencing.runtime')

// The command line has its parsers and report writers, and agrees with the plugin.
def cli = artifact('maven-plugin', '-cli.jar')
runJava(1, ['-jar', cli, 'check', '--sarif', 'cli.sarif', '--html', 'cli.html', 'db', 'src'])
assert findings('cli.sarif') == [
    'db/StockMapper.xml MissingEpochPredicate',
    'db/changelog.yaml MissingEpochPredicate',
    'db/repair.sql MissingEpochPredicate',
    'src/main/java/shop/Stock.java UnfencedWrite',
]
assert findings('cli.sarif') == findings('target/fencing/fencing.sarif')
assert runJava(0, ['-jar', cli, '--version']).contains(version)

// Every bundled library that identifies itself has a licence notice.
def notices = entry(cli, 'META-INF/THIRD-PARTY.txt')
def groups = entries(cli).findAll { it.endsWith('/pom.properties') }.collect { it.split('/')[2] }.unique()
assert groups.findAll { !notices.contains(it) } == ['dev.fencing']
assert entry(cli, 'META-INF/LICENSE').contains('Stax2')
assert entry(cli, 'META-INF/NOTICE').contains('Jackson')
assert entry(artifact('checker', '.jar'), 'META-INF/NOTICE').contains('Jackson')

// The checker brings no class that a user's library could have too.
assert entries(artifact('checker', '.jar')).every { !it.endsWith('.class') || it =~ '^(dev|shaded)/fencing/' }
assert new XmlSlurper().parse(artifact('checker', '.pom')).dependencies.dependency
        .findAll { it.scope == 'compile' && it.optional != 'true' }*.artifactId*.text() == ['fencing-annotations']

// Shading does not affect the engine's own jar. The Maven plugin has only its goals, and brings the engine.
assert entries(artifact('engine', '.jar')).every { !it.endsWith('.class') || it.startsWith('dev/fencing/') }
assert artifact('engine', '.pom').text.contains('javaparser-core')
assert entries(artifact('maven-plugin', '.jar')).every { !it.endsWith('.class') || it.startsWith('dev/fencing/maven/') }
assert artifact('maven-plugin', '.pom').text.contains('fencing-engine')

// Gradle finds its plugin through the marker, and gets no library on its class path.
assert new File(repository, "dev/fencing/dev.fencing.gradle.plugin/$version/dev.fencing.gradle.plugin-${version}.pom")
        .text.contains('<artifactId>fencing-gradle-plugin</artifactId>')
assert !artifact('gradle-plugin', '.pom').text.contains('<scope>compile</scope>')
assert entries(artifact('gradle-plugin', '.jar'))
        .containsAll(['META-INF/gradle-plugins/dev.fencing.properties', 'dev/fencing/gradle/fencing-cli.jar'])

def documented = [
    'annotations': 'annotations/FencedTable',
    'runtime-core': 'runtime/FencingToken',
    'checker': 'finding/Rule',
    'engine': 'cli/Main',
    'maven-plugin': 'maven/PomInputs',
]
documented.each { name, type ->
    assert entries(artifact(name, '-sources.jar')).contains('dev/fencing/' + type + '.java')
    if (name in javadoc.tokenize()) {
        assert entries(artifact(name, '-javadoc.jar')).contains('dev/fencing/' + type + '.html')
        assert entries(artifact(name, '-javadoc.jar')).every { !it.contains('/internal/') }
    }
}

// The copy stays for inspection only if the test fails.
assert basedir.parentFile.name.startsWith('fencing-consumer-')
basedir.parentFile.deleteOnExit()
basedir.parentFile.eachFileRecurse { it.deleteOnExit() }
return true
