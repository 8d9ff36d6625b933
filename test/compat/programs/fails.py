# Each server crashes in its second election, at an entry that does not exist.
declare persistent:
	currentTerm = 0
	votedFor = none
	log = []

on start():
	currentTerm = disk.currentTerm
	electionTimer.start(randomTimeout())

on electionTimeout():
	currentTerm += 1
	if currentTerm % 2 == 0:
		currentTerm = log.at(1).term
	disk.write(currentTerm)
	electionTimer.start(randomTimeout())
