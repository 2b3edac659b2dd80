evaluate(new File(guides, 'copy.groovy'))
