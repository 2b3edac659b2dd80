// The plugin is found by its name in a repository that holds nothing but what it needs, and says what it can do.
def log = new File(basedir, 'build.log').text
assert log.contains('fencing:help')
assert log.contains('# UnfencedWrite')
return true
