import java.security.MessageDigest
import java.util.zip.ZipFile

// The staged folder has the published modules and nothing else.
def group = new File(repository, 'dev/fencing')
def suffixes = ['.pom', '.jar', '-sources.jar', '-javadoc.jar']
def modules = [
    'fencing-parent': ['.pom'],
    'fencing-annotations': suffixes,
    'fencing-checker': suffixes,
    'fencing-engine': suffixes,
    'fencing-runtime-core': suffixes,
    'fencing-testing': suffixes,
    'fencing-maven-plugin': suffixes + '-cli.jar',
    'fencing-gradle-plugin': suffixes,
    'dev.fencing.gradle.plugin': ['.pom'],
]
assert group.listFiles().findAll { it.directory }*.name.sort() == modules.keySet().sort()

modules.each { module, files ->
    files.each { suffix ->
        def file = new File(group, "$module/$version/$module-$version$suffix")
        ['md5': 'MD5', 'sha1': 'SHA-1'].each { extension, algorithm ->
            def digest = MessageDigest.getInstance(algorithm).digest(file.bytes).encodeHex().toString()
            assert new File("${file}.$extension").text.trim() == digest
        }
        if (suffix in ['.jar', '-sources.jar', '-cli.jar']) {
            def licence = new ZipFile(file).withCloseable { it.getInputStream(it.getEntry('META-INF/LICENSE')).text }
            assert licence.contains('Apache License')
        }
    }
}
return true
