// Copies the code blocks of a guide into an empty Boot project, as a reader would. It adds only imports that a guide leaves out.

def blocks = { String page, String heading, String language ->
    def section = new File(docs, page + '.md').getText('UTF-8').split(/(?m)^## /).find { it.startsWith(heading) }
    def found = (section =~ /(?ms)^```(\w*)\n(.*?)^```/).findAll { it[1] == language }.collect { it[2] }
    assert found : "$page has no $language block under $heading"
    found
}
def write = { String path, String text ->
    def file = new File(basedir, path)
    file.parentFile.mkdirs()
    file.setText(text, 'UTF-8')
}
def hasOwnClaims = basedir.name in ['claim-tables', 'takeover-test']
// The pages on claim tables show the imports of their first example only.
def imports = !hasOwnClaims ? [] : '''
    dev.fencing.annotations.* java.util.* org.springframework.beans.factory.annotation.Autowired
    org.springframework.jdbc.core.simple.JdbcClient org.springframework.scheduling.annotation.* org.springframework.stereotype.*
    org.springframework.transaction.annotation.Transactional'''.tokenize()
def writeJava = { String sourceSet, String code ->
    def name = (code =~ /(?m)^(?:public )?(?:class|interface) (\w+)/)[0][1]
    def header = (sourceSet == 'test' ? [] : imports).collect { "import $it;\n" }.join()
    write("src/$sourceSet/java/shop/${name}.java", "package shop;\n$header$code")
}

def build = blocks('getting-started', 'Set up', 'xml')
def errorProne = blocks('javac', 'Setup', 'xml').take(1)
def setUp = build + errorProne
if (basedir.name == 'readme') {
    setUp = blocks('../README', 'Fence a Spring job', 'xml')
} else if (hasOwnClaims) {
    // Their guide leaves out the runtime.
    setUp = build.collect { it.replaceFirst(/(?s)(?<=<\/dependency>\n).*fencing-runtime-core.*/, '') }
}
if (basedir.name in ['scheduled-jobs', 'takeover-test']) {
    setUp += blocks('takeover-test', '# ', 'xml')
}
assert setUp.every { it.startsWith('<dependency>') || it.startsWith('<plugin>') }
def pom = new File(basedir, 'pom.xml')
pom.text = pom.text
        .replace('</dependencies>', setUp.findAll { it.startsWith('<dependency>') }.join() + '</dependencies>')
        .replace('</plugins>', setUp.findAll { it.startsWith('<plugin>') }.join() + '</plugins>')
if (setUp.containsAll(errorProne)) {
    write('.mvn/jvm.config', blocks('javac', 'Setup', '').join())
}
writeJava('main', '@org.springframework.boot.autoconfigure.SpringBootApplication\npublic class Shop {}')

if (basedir.name == 'readme') {
    write('src/main/resources/db/migration/V1__shop.sql', blocks('../README', 'Fence a Spring job', 'sql').join())
    def (job, test) = blocks('../README', 'Fence a Spring job', 'java')
    writeJava('main', job)
    writeJava('test', test)
} else if (basedir.name == 'job-per-row') {
    (1..2).each { write("src/main/resources/db/migration/V${it}__step.sql", blocks('job-per-row', "${it}. ", 'sql').join()) }
    def mended = blocks('job-per-row', '2. ', 'java').join()
    blocks('job-per-row', '1. ', 'java').each { writeJava('main', it.replaceFirst(/(?s)@Modifying.*;/, mended)) }
    blocks('job-per-row', '3. ', 'java').each { writeJava('main', it) }
    write('src/main/resources/application.properties', blocks('job-per-row', '3. ', 'properties').join())
    def phase = (new File(docs, 'getting-started.md').getText('UTF-8') =~ /`(<phase>.*?)`/)[0][1]
    pom.text = pom.text.replace('<goals>', phase + '<goals>')
} else if (basedir.name == 'takeover-test') {
    imports += '''
        jakarta.persistence.* java.time.Instant org.springframework.data.jpa.repository.*
        org.springframework.data.jpa.repository.Query'''.tokenize()
    // The guide's worker records no failure, so it gets a path that does.
    def work = 'long total = prices.total(job.id);'
    def service = (new File(docs, 'claim-tables.md').getText('UTF-8') =~ /(?ms)^```java\n(.*?)^```/).collect { it[1] }.join()
    assert service.contains(work)
    writeJava('main', service.replace(work, 'long total; try { total = prices.total(job.id); } catch (IllegalStateException e) { billing.complete(job.id, job.leaseEpoch, -1); throw e; }')
            + 'interface Prices { long total(long id); }')
    write('src/main/resources/application.properties', 'spring.jpa.hibernate.ddl-auto=none')
    write('src/main/resources/schema.sql', '''
        CREATE TABLE jobs (id BIGINT AUTO_INCREMENT PRIMARY KEY, status VARCHAR(16), lease_expires_at TIMESTAMP WITH TIME ZONE, lease_epoch BIGINT DEFAULT 0);
        CREATE TABLE invoice (job_id BIGINT PRIMARY KEY, total BIGINT);''')
    def (test, failurePath) = blocks('takeover-test', 'A job table of your own', 'java')
    writeJava('test', test.trim()[0..-2] + failurePath + '}')
} else if (hasOwnClaims) {
    // ClaimGuideTest runs the guide's JPA code. This is the reference's, with the statement that guards need.
    def present = (new File(docs, 'guards.md').getText('UTF-8') =~ /`(SELECT set_config\('fencing.epoch'.*?)`/)[0][1]
    def insert = 'jdbc.sql("INSERT INTO invoice'
    blocks('claim-table-reference', 'Marking the claim', 'java').each {
        writeJava('main', it.replace(insert, 'jdbc.sql("' + present + '").param(job.epoch()).query().singleValue();\n' + insert))
    }
} else {
    blocks('scheduled-jobs', 'Spring Boot', 'java').each { writeJava('main', it) }
    write('src/test/resources/config/application.properties', blocks('scheduled-jobs', 'Spring Boot', 'properties').join())
    blocks('scheduled-jobs', 'Testing', 'java').each { writeJava('test', it) }
    writeJava('test', blocks('takeover-test', 'A scheduled job', 'java')[0])
}
true
